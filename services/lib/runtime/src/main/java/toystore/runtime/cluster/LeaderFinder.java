package toystore.runtime.cluster;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.internal.message.NodeStatus;
import toystore.settings.Role;

/** Determines which node leads a group, from the statuses that the nodes report. */
public final class LeaderFinder {
  private LeaderFinder() {}

  /**
   * Returns the status of the leader of the group with this role, or empty if no ready node claims
   * to be the leader. If several nodes claim to lead, the node with the highest term is the leader
   * (Raft §5.1).
   */
  public static Optional<NodeStatus> among(Stream<ProbeResult> probes, Role role) {
    return probes
        .flatMap(probe -> claim(probe, role).stream())
        .max(Comparator.comparingLong(LeaderFinder::term));
  }

  private static Optional<NodeStatus> claim(ProbeResult probe, Role role) {
    return probe instanceof ProbeResult.Answered answer
            && answer.status().ready()
            && (role == Role.ORDER
                ? answer.status().role().equals("leader")
                : answer.status().node().equals(answer.status().leader()))
        ? Optional.of(answer.status())
        : Optional.empty();
  }

  /**
   * Returns the status of the node that claims to lead in the highest term, or empty if no node
   * claims to lead. This leader may not be ready yet. For example, a new catalog leader waits until
   * the leases that its predecessor granted have expired.
   *
   * @param probes the results of the status requests to the members of one group
   */
  public static Optional<NodeStatus> claimed(Stream<ProbeResult> probes) {
    return probes
        .flatMap(probe ->
            probe instanceof ProbeResult.Answered answer
                ? Stream.of(answer.status())
                : Stream.empty())
        .filter(status -> status.node().equals(status.leader()))
        .max(Comparator.comparingLong(LeaderFinder::term));
  }

  /** Returns the term in the status of a node, or -1 if the status contains no term. */
  public static long term(NodeStatus status) {
    Long term = status.term();
    return term == null ? -1 : term;
  }
}
