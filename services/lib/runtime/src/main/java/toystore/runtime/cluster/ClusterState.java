package toystore.runtime.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.protocol.api.Added;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/**
 * A snapshot of the state of the whole store, as {@code GET /cluster} returns it. One node or
 * program, the <em>observer</em>, asks each node directly for its status. The snapshot contains
 * these statuses, and the conclusions drawn from all of them together, such as the health and the
 * leaders.
 *
 * @param observer the name of the node or program that asked the nodes
 * @param timeMs the wall clock of the observer, in milliseconds since 1970
 * @param groups the state of the two Raft groups: the order replicas and the catalog replicas
 * @param checkouts the numbers of checkouts that were successfully created or confirmed through the
 *     observer since its start, or null if the observer is not a front end. These counters are not
 *     part of the front end's status, because nodes of older releases reject a status with an
 *     unknown field
 */
public record ClusterState(
    String cluster,
    String observer,
    long timeMs,
    Verdict verdict,
    Health health,
    List<Group> groups,
    List<Member> nodes,
    @Added NodeDetails.@Nullable Purchases checkouts) {
  public ClusterState {
    groups = List.copyOf(groups);
    nodes = List.copyOf(nodes);
  }

  /** Whether the store works. */
  public enum Health {
    /** All nodes are ready and each group has a leader. */
    @JsonProperty("healthy")
    HEALTHY,
    /** People can buy, but at least one node is not ready. */
    @JsonProperty("degraded")
    DEGRADED,
    /**
     * The order replicas or the catalog replicas have no leader that is ready. This includes the
     * case in which the catalog has only one replica, and that replica is down or not ready.
     */
    @JsonProperty("no-quorum")
    NO_QUORUM,
    /**
     * No front end is ready, so buyers cannot reach the leaders. This value never appears if the
     * observer is itself a front end.
     */
    @JsonProperty("no-front-end")
    NO_FRONT_END
  }

  /** The condition of one node, as the observer sees it. */
  public enum Condition {
    @JsonProperty("ready")
    READY,
    @JsonProperty("starting")
    STARTING,
    /** The node was ready earlier, but is now waiting for a leader. */
    @JsonProperty("waiting")
    WAITING,
    /** The node sent no valid answer in time. Its process might run nevertheless. */
    @JsonProperty("unreachable")
    UNREACHABLE
  }

  /**
   * The leadership state of one Raft group.
   *
   * @param group "order" or "catalog"
   * @param leader the node that claims to lead in the highest term, or null if no node claims to
   *     lead
   * @param preferred the preferred leader. This is the member with the highest id, which takes over
   *     leadership whenever its Raft log is up to date
   * @param agreed whether all members that answered report this leader and this term
   */
  public record Group(
      Role group,
      @Nullable String leader,
      @Nullable Long term,
      String preferred,
      boolean agreed,
      Transfer transfer) {}

  /**
   * Whether the leader could transfer leadership to the preferred member now.
   *
   * @param reason why the transfer is not possible, or null if it is
   */
  public record Transfer(boolean possible, @Nullable String reason) {}

  /**
   * The state of one node.
   *
   * @param late whether the node has not answered the current status request yet. The other fields
   *     then come from its previous answer
   * @param error why {@code status} is null, or null if the node has reported a status
   * @param answerMs how long the node took to answer, or how long the observer waited, in
   *     milliseconds
   * @param clockAheadMs how many milliseconds the wall clock of the node is ahead of the wall clock
   *     of the observer
   * @param lag the number of committed Raft log entries that the node lacks according to its
   *     leader, or null if unknown. A new leader does not know the lag until the node has responded
   *     to it
   * @param lastAnswer a summary of the node's last answer. Null if the node has answered the
   *     current request, or has never answered this observer
   * @param status the status that the node itself reports
   */
  public record Member(
      String node,
      Role group,
      String url,
      Condition state,
      boolean late,
      @Nullable String error,
      double answerMs,
      @Nullable Long clockAheadMs,
      @Nullable Long lag,
      @Nullable LastAnswer lastAnswer,
      @Nullable NodeStatus status) {}

  /**
   * Combines the answers of the nodes.
   *
   * @param answers one answer for each node of the store
   * @param lastAnswers the last answers of the nodes that have ever answered this observer, by name
   */
  public static ClusterState of(
      StoreConfig config,
      String observer,
      long timeMs,
      List<NodeAnswer> answers,
      Map<String, LastAnswer> lastAnswers) {
    return new ClusterStateBuilder(config, answers, lastAnswers).build(observer, timeMs);
  }

  /** Returns a copy of this state with the checkout counters of the observing front end. */
  public ClusterState withCheckouts(NodeDetails.Purchases own) {
    return new ClusterState(cluster, observer, timeMs, verdict, health, groups, nodes, own);
  }

  /**
   * Returns the group with this role. The role must be that of the order or catalog replicas,
   * because front ends form no group.
   */
  public Group group(Role role) {
    return groups.stream().filter(group -> group.group() == role).findFirst().orElseThrow();
  }
}
