package toystore.internal.message;

import java.util.UUID;

/**
 * The running hashes of one order replica's orders and journal. The caller asks either for the
 * newest hashes, or for the hashes that the replica had when it contained a given number of orders
 * and records.
 *
 * @param head the hashes, and the numbers of orders and records that they cover. Its Raft index is
 *     the replica's applied index if the entries up to that index have produced exactly these
 *     orders and records. Otherwise it is {@link #NO_INDEX}
 * @param differs whether this replica has found that its data differ from those of the majority of
 *     its group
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
