package toystore.internal.message;

import java.util.UUID;

/**
 * The running hashes of one order replica: its newest, or those after as many orders and records as
 * the caller has asked for.
 *
 * @param head its index is {@link #NO_INDEX} unless the log has exactly these rows at that index
 * @param differs whether this replica has found that it differs from the majority
 */
public record ReplicaHashes(String release, UUID group, OrderHead head, boolean differs) {
  public static final long NO_INDEX = -1;

  /** What a replica logs and {@code status} says after the name of a replica that differs. */
  public static final String ALARM = "differs from the majority of the order replicas";

  /** Whether both replicas apply the same log with the same code. */
  public boolean isComparableTo(ReplicaHashes other) {
    return release.equals(other.release) && group.equals(other.group);
  }
}
