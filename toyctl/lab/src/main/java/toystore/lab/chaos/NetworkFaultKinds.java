package toystore.lab.chaos;

import java.time.Duration;
import java.util.List;
import toystore.lab.faults.FaultyNetwork;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.NetworkFault;
import toystore.settings.Role;

/** The kinds of faults that affect the network: partitions, delays and packet loss. */
final class NetworkFaultKinds {
  private static final Duration MAX_DELAY = Duration.ofMillis(200);

  /**
   * The longest extra delay in the fault "late messages". That fault cuts the order leader off, and
   * delivers the held-back messages only some time after the cut has ended. The value is based on
   * an observed case in which TCP delivered a message 27 s after it was written.
   */
  private static final Duration MAX_LATE = Duration.ofSeconds(30);

  private static final double MIN_LOSS = 0.05;
  private static final double LOSS_RANGE = 0.4;

  private final FaultyNetwork network;
  private final List<String> nodes;

  /**
   * Creates the kinds of faults for the network of one store.
   *
   * @param nodes the names of all nodes of the store
   */
  NetworkFaultKinds(FaultyNetwork network, List<String> nodes) {
    this.network = network;
    this.nodes = nodes;
  }

  List<FaultKind> all() {
    return List.of(
        new FaultKind("cut off leader", choices -> isolate(choices.leader())),
        new FaultKind("cut off follower", choices -> isolate(choices.follower())),
        new FaultKind("cut off catalog", choices -> isolate(choices.any(Role.CATALOG))),
        new FaultKind("cut off front end", choices -> isolate(choices.any(Role.FRONTEND))),
        new FaultKind("leader cannot send", choices -> cutOutgoing(choices.leader())),
        new FaultKind(
            "leader cannot receive",
            choices -> NetworkFault.incoming(network, choices.leader(), nodes, LinkConditions.CUT)),
        new FaultKind("follower cannot send", choices -> cutOutgoing(choices.follower())),
        new FaultKind("some node cannot send", choices -> cutOutgoing(choices.anyNode())),
        new FaultKind("late messages", this::late),
        new FaultKind("slow network", this::slow),
        new FaultKind("lossy network", this::lossy));
  }

  private NetworkFault isolate(String node) {
    return NetworkFault.bothWays(network, node, nodes, LinkConditions.CUT);
  }

  private NetworkFault cutOutgoing(String node) {
    return NetworkFault.outgoing(network, node, nodes, LinkConditions.CUT);
  }

  private NetworkFault late(RandomChoices choices) {
    return NetworkFault.bothWays(
        network, choices.leader(), nodes, LinkConditions.cutWithExtraDelay(choices.upTo(MAX_LATE)));
  }

  private NetworkFault slow(RandomChoices choices) {
    return NetworkFault.bothWays(
        network,
        choices.anyNode(),
        nodes,
        LinkConditions.slow(choices.upTo(MAX_DELAY), choices.upTo(MAX_DELAY)));
  }

  private NetworkFault lossy(RandomChoices choices) {
    return NetworkFault.bothWays(
        network,
        choices.anyNode(),
        nodes,
        LinkConditions.lossy(MIN_LOSS + LOSS_RANGE * choices.fraction()));
  }
}
