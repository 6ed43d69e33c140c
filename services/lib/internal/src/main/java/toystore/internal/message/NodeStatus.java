package toystore.internal.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response of a node to {@code GET /status}. Fields that do not apply to the node are null.
 *
 * @param role "leader" or "follower" for an order replica, otherwise "catalog" or "frontend"
 * @param state "starting", "ready", or {@link #WAITING}
 * @param leader the name of the leader of the node's group or, for a front end, of the order
 *     leader; null if unknown
 * @param commitIndex the highest Raft index that this node knows to be committed
 * @param appliedIndex the Raft index of the last entry that this node applied
 * @param orders the number of orders in the order log of this replica
 * @param hash the running hash of the order log, in lower-case hex
 * @param missed a sentence that says which orders this replica had missed when it started, and
 *     which node sent these orders
 * @param uptimeS the time since the process started, in seconds
 * @param clockMs the wall clock of the node, in milliseconds since 1970
 * @param details facts that only people who observe the store need
 */
public record NodeStatus(
    String node,
    String role,
    String state,
    String cluster,
    @Nullable String leader,
    @Nullable Long term,
    @Nullable Long commitIndex,
    @Nullable Long appliedIndex,
    @Nullable Long orders,
    @Nullable String hash,
    @Nullable String missed,
    @Nullable List<PeerLag> peers,
    long pid,
    double uptimeS,
    long clockMs,
    NodeDetails details) {

  /** The state of a node that has been ready, and now waits for a leader. */
  public static final String WAITING = "waiting";

  /** Returns the status of a node that has no Raft log, or has not opened it yet. */
  public static NodeStatus withoutLog(
      String node,
      String role,
      String state,
      String cluster,
      @Nullable String leader,
      long pid,
      double uptimeS,
      long clockMs) {
    return new NodeStatus(
        node,
        role,
        state,
        cluster,
        leader,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        pid,
        uptimeS,
        clockMs,
        NodeDetails.NONE);
  }

  /**
   * One follower, as the leader sees it.
   *
   * @param lag the number of committed log entries that the follower lacks, or null if the follower
   *     has not answered this leader yet
   * @param answerAgeMs how many milliseconds ago the follower last answered, or null if unknown
   * @param roundTripMs the round-trip time of the last request that the follower answered, in
   *     milliseconds, or null if unknown. If the request contained log entries, this time includes
   *     their fsync
   */
  public record PeerLag(
      String node, @Nullable Long lag, @Nullable Long answerAgeMs, @Nullable Double roundTripMs) {
    /** Describes a follower of which only the lag is known. */
    public PeerLag(String node, long lag) {
      this(node, lag, null, null);
    }
  }

  /** Returns the same status with other details. */
  public NodeStatus withDetails(NodeDetails other) {
    return new NodeStatus(
        node,
        role,
        state,
        cluster,
        leader,
        term,
        commitIndex,
        appliedIndex,
        orders,
        hash,
        missed,
        peers,
        pid,
        uptimeS,
        clockMs,
        other);
  }

  /** Returns the same status without the fields that an earlier release would refuse. */
  public NodeStatus plain() {
    return withDetails(details.plain());
  }

  /** Returns whether the node serves requests. */
  public boolean ready() {
    return state.equals("ready");
  }
}
