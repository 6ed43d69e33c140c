package toystore.internal.message;

import java.util.UUID;

/**
 * The running hashes of one order replica's orders and journal. They are either the newest hashes,
 * or the hashes after the numbers of orders and records that the caller has asked for.
 *
 * @param head the hashes with their positions. Its Raft index is set only if the replica had
 *     exactly these orders and records at that index, and is otherwise {@link #NO_INDEX}
 * @param differs whether this replica has found that it differs from the majority
 */
public record ReplicaHashes(String release, UUID group, OrderHead head, boolean differs) {
  public static final long NO_INDEX = -1;

  /**
   * The text that follows the name of a diverged replica, in the node's log file and in the output
   * of {@code toyctl status}.
   */
  public static final String ALARM = "differs from the majority of the order replicas";

  /**
   * Returns whether both replicas belong to the same group and run the same release, so that they
   * must have the same hashes.
   */
  public boolean isComparableTo(ReplicaHashes other) {
    return release.equals(other.release) && group.equals(other.group);
  }
}
