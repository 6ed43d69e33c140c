package toystore.client.cluster;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.client.cluster.ClusterState.Condition;
import toystore.client.cluster.ClusterState.Group;
import toystore.client.cluster.ClusterState.Health;
import toystore.client.cluster.ClusterState.Member;
import toystore.client.cluster.ClusterState.Transfer;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.message.NodeStatus;

/** Determines the state of the store from the answers of its nodes. */
final class ClusterStateBuilder {
  private static final List<Role> REPLICATED = List.of(Role.ORDER, Role.CATALOG);

  private final StoreConfig config;
  private final List<NodeAnswer> answers;
  private final Map<String, LastAnswer> lastAnswers;
  private final Map<Role, NodeStatus> leaders = new EnumMap<>(Role.class);

  ClusterStateBuilder(
      StoreConfig config, List<NodeAnswer> answers, Map<String, LastAnswer> lastAnswers) {
    this.config = config;
    this.answers = answers;
    this.lastAnswers = lastAnswers;
    LeaderFinder.among(answersOf(Role.ORDER).stream().map(NodeAnswer::result), Role.ORDER)
        .ifPresent(leader -> leaders.put(Role.ORDER, leader));
    LeaderFinder.claimed(answersOf(Role.CATALOG).stream().map(NodeAnswer::result))
        .ifPresent(leader -> leaders.put(Role.CATALOG, leader));
  }

  private List<NodeAnswer> answersOf(Role role) {
    return answers.stream().filter(answer -> answer.node().role() == role).toList();
  }

  ClusterState build(String observer, long timeMs) {
    return new ClusterState(
        config.cluster(),
        observer,
        timeMs,
        health(),
        REPLICATED.stream().map(this::group).toList(),
        answers.stream().map(this::member).toList());
  }

  private Health health() {
    boolean singleCatalog = config.nodes(Role.CATALOG).size() == 1;
    if (!leaders.containsKey(Role.ORDER)
        || (!singleCatalog && !leaders.containsKey(Role.CATALOG))) {
      return Health.NO_QUORUM;
    }
    return answers.stream().allMatch(answer -> condition(answer) == Condition.READY)
        ? Health.HEALTHY
        : Health.DEGRADED;
  }

  private static Condition condition(NodeAnswer answer) {
    NodeStatus status = answer.status();
    return status == null
        ? Condition.UNREACHABLE
        : status.ready() ? Condition.READY : Condition.STARTING;
  }

  private Group group(Role role) {
    String preferred = config.nodes(role).getFirst().name();
    NodeStatus leader = leaders.get(role);
    if (leader == null) {
      return new Group(role, null, null, preferred, false, new Transfer(false, "no node leads"));
    }
    boolean agreed =
        answersOf(role).stream()
            .map(NodeAnswer::status)
            .flatMap(Stream::ofNullable)
            .allMatch(
                status ->
                    leader.node().equals(status.leader())
                        && Objects.equals(leader.term(), status.term()));
    return new Group(
        role, leader.node(), leader.term(), preferred, agreed, transfer(leader, preferred));
  }

  private static Transfer transfer(NodeStatus leader, String preferred) {
    String obstacle =
        leader.node().equals(preferred)
            ? preferred + " already leads"
            : leader.details().transferObstacle();
    return new Transfer(obstacle == null, obstacle);
  }

  private Member member(NodeAnswer answer) {
    LastAnswer last = answer.status() == null ? lastAnswers.get(answer.node().name()) : null;
    return new Member(
        answer.node().name(),
        answer.node().role(),
        config.url(answer.node()),
        condition(answer),
        switch (answer.result()) {
          case ProbeResult.Answered _ -> null;
          case ProbeResult.Refused _ -> refusal(answer.node(), last != null);
          case ProbeResult.Silent silent -> silent.why();
        },
        answer.answerMs(),
        answer.clockAheadMs(),
        lag(answer),
        last,
        answer.status());
  }

  /**
   * Says what a refused connection means. A node listens on its port until its process ends. A host
   * that refuses connections to another host can also have a firewall.
   */
  private static String refusal(Node node, boolean hasAnswered) {
    return hasAnswered && isThisHost(node)
        ? "its process has ended"
        : "no process accepts connections at its address";
  }

  private static boolean isThisHost(Node node) {
    return node.host().equals("localhost") || node.host().startsWith("127.");
  }

  private @Nullable Long lag(NodeAnswer answer) {
    NodeStatus leader = leaders.get(answer.node().role());
    if (leader == null) {
      return null;
    }
    if (answer.node().name().equals(leader.node())) {
      return 0L;
    }
    List<NodeStatus.PeerLag> peers = leader.peers();
    return peers == null
        ? null
        : peers.stream()
            .filter(peer -> peer.node().equals(answer.node().name()))
            .map(NodeStatus.PeerLag::lag)
            .flatMap(Stream::ofNullable)
            .findFirst()
            .orElse(null);
  }
}
