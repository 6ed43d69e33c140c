package toystore.order;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.node.replica.PeerReader;
import toystore.node.replica.UpgradeGate;
import toystore.order.log.OrderProposer;
import toystore.order.sale.Journal;
import toystore.protocol.api.ApiException;
import toystore.protocol.message.NodeReply;
import toystore.protocol.sale.SalePaths;

/**
 * Begins the journal as soon as every replica of both groups knows checkouts. An older replica
 * would halt at their entries. The catalog learns of it from the first record.
 */
final class SaleUpgrade {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Journal.View journal;
  private final OrderProposer proposer;
  private final PeerReader peers;
  private final Supplier<StoreConfig> settings;

  private final UpgradeGate gate = new UpgradeGate();

  private final Set<String> upgraded = new HashSet<>();
  private volatile String obstacle = "not all have answered yet";

  SaleUpgrade(
      Journal.View journal,
      OrderProposer proposer,
      PeerReader peers,
      Supplier<StoreConfig> settings) {
    this.journal = journal;
    this.proposer = proposer;
    this.peers = peers;
    this.settings = settings;
  }

  /**
   * Asks the replicas. One that is down counts as what it last said, so a new store that loses a
   * node at once still sells. Only one thread calls this method.
   */
  void tryToBegin() throws Exception {
    List<String> missing = new ArrayList<>();
    for (Topology.Node node : settings.get().nodes()) {
      if (node.role() != Role.FRONTEND) {
        String why = ask(node.name());
        if (!upgraded.contains(node.name())) {
          missing.add(node.name() + why);
        }
      }
    }
    if (missing.isEmpty()) {
      var _ = proposer.sell(List.of(), List.of(), TIMEOUT);
    } else {
      obstacle = String.join(", ", missing);
    }
  }

  private String ask(String node) {
    try {
      NodeReply reply = peers.reply(node, SalePaths.KNOWN);
      if (reply.ok()) {
        upgraded.add(node);
      } else if (reply.status() == 404) {
        upgraded.remove(node);
        return " runs an older version";
      }
      return " is starting";
    } catch (IOException _) {
      return " does not answer";
    }
  }

  /** Throws an {@link ApiException} that names the obstacle unless the journal has begun. */
  void require() throws InterruptedException {
    gate.await(() -> journal.count() > 0, () -> obstacle);
  }
}
