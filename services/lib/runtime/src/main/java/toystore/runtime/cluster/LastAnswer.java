package toystore.runtime.cluster;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;

/**
 * A summary of a node's last status, which is shown while the node does not answer. The node may
 * have received further Raft log entries after it reported this status.
 *
 * @param timeMs when the node answered, on the wall clock of the process that asked, in
 *     milliseconds since 1970
 * @param appliedIndex the Raft index of the last entry that the node had applied, or null if the
 *     node has no Raft log
 * @param orders the number of orders that the node had, or null if it stores no orders
 */
public record LastAnswer(long timeMs, @Nullable Long appliedIndex, @Nullable Long orders) {

  /** Returns the summary of an answer, or null if the node did not answer. */
  static @Nullable LastAnswer of(NodeAnswer answer) {
    NodeStatus status = answer.status();
    Long ahead = answer.clockAheadMs();
    return status == null || ahead == null
        ? null
        : new LastAnswer(status.clockMs() - ahead, status.appliedIndex(), status.orders());
  }
}
