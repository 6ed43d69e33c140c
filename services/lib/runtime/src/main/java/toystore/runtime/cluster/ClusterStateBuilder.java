package toystore.runtime.cluster;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.ClusterState.Condition;
import toystore.runtime.cluster.ClusterState.Group;
import toystore.runtime.cluster.ClusterState.Health;
import toystore.runtime.cluster.ClusterState.Member;
import toystore.runtime.cluster.ClusterState.Transfer;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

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
    LeaderFinder.among(claims(Role.ORDER), Role.ORDER)
        .ifPresent(leader -> leaders.put(Role.ORDER, leader));
    LeaderFinder.claimed(claims(Role.CATALOG))
        .ifPresent(leader -> leaders.put(Role.CATALOG, leader));
  }

  private List<NodeAnswer> answersOf(Role role) {
    return answers.stream().filter(answer -> answer.node().role() == role).toList();
  }

  /**
   * Returns the status results of a group's members, from which the caller determines the leader.
   *
   * <p>An answer is marked as late if the node has not answered the current request yet, so that
   * its previous answer is used instead. This method leaves out a late answer if another member
   * reports a higher term, because that late answer dates from before the latest election.
   */
  private Stream<ProbeResult> claims(Role role) {
    long newest = answersOf(role).stream().mapToLong(ClusterStateBuilder::term).max().orElse(-1);
    return answersOf(role).stream()
        .filter(answer -> !answer.late() || term(answer) == newest)
        .map(NodeAnswer::result);
  }

  private static long term(NodeAnswer answer) {
    NodeStatus status = answer.status();
    return status == null ? -1 : LeaderFinder.term(status);
  }

  ClusterState build(String observer, long timeMs) {
    // The observer is the node or program that has asked the nodes for their status. If it is a
    // front end, treat it as working even if its own status says "not ready". That front end has
    // just obtained the statuses of the leaders, so it can evidently reach them.
    boolean atFrontEnd =
        answersOf(Role.FRONTEND).stream().anyMatch(answer -> answer.node().name().equals(observer));
    List<Role> lacking = REPLICATED.stream().filter(role -> !hasReadyLeader(role)).toList();
    Health health;
    if (!lacking.isEmpty()) {
      health = Health.NO_QUORUM;
    } else if (atFrontEnd || answersOf(Role.FRONTEND).stream().anyMatch(this::isReady)) {
      health = answers.stream().allMatch(this::isReady) ? Health.HEALTHY : Health.DEGRADED;
    } else {
      health = Health.NO_FRONT_END;
      lacking = List.of(Role.FRONTEND);
    }
    return new ClusterState(
        config.cluster(),
        observer,
        timeMs,
        verdict(lacking, atFrontEnd),
        health,
        REPLICATED.stream().map(this::group).toList(),
        answers.stream().map(this::member).toList(),
        null);
  }

  /**
   * Returns whether the group has a leader that is ready. This implies a quorum, because a leader
   * steps down when it loses its majority. Counting the members that answered would give a wrong
   * result if the leader reaches its followers but the observer does not.
   */
  private boolean hasReadyLeader(Role role) {
    NodeStatus leader = leaders.get(role);
    return leader != null && leader.ready();
  }

  private Verdict verdict(List<Role> lacking, boolean atFrontEnd) {
    if (lacking.isEmpty()) {
      String stopped = requireNonNull(leaders.get(Role.ORDER)).details().salesStopped();
      return stopped == null ? Verdict.YES : new Verdict(false, stopped);
    }
    Optional<String> loss =
        answers.stream()
            .flatMap(answer -> Stream.ofNullable(answer.status()))
            .flatMap(status -> Stream.ofNullable(status.details().lostFiles()))
            .findFirst();
    if (loss.isPresent()) {
      return new Verdict(false, loss.get());
    }
    boolean untrusted =
        answers.stream()
            .anyMatch(answer ->
                answer.result() instanceof ProbeResult.Silent silent && silent.untrusted());
    return untrusted && !atFrontEnd
        ? new Verdict(null, "some nodes cannot be asked because of a certificate")
        : new Verdict(false, lacking.stream().map(this::describeOutage).collect(joining(", and ")));
  }

  /** Describes why the nodes with this role cannot serve purchases. */
  private String describeOutage(Role role) {
    List<NodeAnswer> members = answersOf(role);
    long answering = members.stream().filter(answer -> answer.status() != null).count();
    if (members.size() == 1) {
      return members.getFirst().node().name()
          + (answering == 0 ? " does not answer" : " is not ready");
    }
    if (role == Role.FRONTEND) {
      return answering == 0 ? "no front end answers" : "no front end is ready";
    }
    String replicas = role == Role.ORDER ? "order replicas" : "catalog replicas";
    long silent = members.size() - answering;
    return answering > members.size() / 2
        ? "the " + replicas + " have no leader yet"
        : "the %s have no majority (%s of %s %s not answer)"
            .formatted(replicas, silent, members.size(), silent == 1 ? "does" : "do");
  }

  private boolean isReady(NodeAnswer answer) {
    return condition(answer) == Condition.READY;
  }

  private static Condition condition(NodeAnswer answer) {
    NodeStatus status = answer.status();
    if (status == null) {
      return Condition.UNREACHABLE;
    }
    return status.ready()
        ? Condition.READY
        : status.state().equals(NodeStatus.WAITING) ? Condition.WAITING : Condition.STARTING;
  }

  private Group group(Role role) {
    String preferred = config.nodes(role).getFirst().name();
    NodeStatus leader = leaders.get(role);
    if (leader == null) {
      return new Group(role, null, null, preferred, false, new Transfer(false, "no node leads"));
    }
    boolean agreed =
        answersOf(role).stream()
            .filter(answer -> !answer.late())
            .map(NodeAnswer::status)
            .flatMap(Stream::ofNullable)
            .allMatch(status ->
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
    LastAnswer last =
        answer.status() == null || answer.late() ? lastAnswers.get(answer.node().name()) : null;
    return new Member(
        answer.node().name(),
        answer.node().role(),
        config.url(answer.node()),
        condition(answer),
        answer.late(),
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
   * Returns the error text for a node that refused the connection. A node listens on its port until
   * its process ends. So if a node on this host has answered before, its process must have ended.
   * On another host, a firewall could also be the cause, so the text is more cautious.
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
