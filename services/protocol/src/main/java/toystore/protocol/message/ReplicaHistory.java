package toystore.protocol.message;

import java.util.List;

/**
 * Which history an order replica has. Each restore begins a new one, whose identity is the running
 * hash of the restore's record. So it is the same for all who have restored the same moment.
 *
 * @param orders the number of orders, like that of the records from before the restores were read
 */
public record ReplicaHistory(long orders, long records, List<Start> restores) {
  public static final String PATH = "/history";

  /**
   * Where a history begins.
   *
   * @param orders the number of orders before it, and likewise of records
   */
  public record Start(String id, long orders, long records) {}

  /** Whether no store can have had both. A replica that is only behind contradicts nobody. */
  public boolean contradicts(ReplicaHistory other) {
    return hasPassed(other) || other.hasPassed(this);
  }

  private boolean hasPassed(ReplicaHistory other) {
    return other.restores.stream()
        .anyMatch(
            start ->
                !restores.contains(start) && (orders > start.orders || records > start.records));
  }
}
