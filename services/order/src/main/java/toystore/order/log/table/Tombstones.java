package toystore.order.log.table;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.db.storage.Database;

/**
 * The in-memory set of all tombstones. A tombstone marks a hold to which no order may ever refer.
 * The set also has the <i>prune horizon</i>: tombstones from before that time have been deleted.
 * The lock of {@code OrderLog} guards this object.
 */
public final class Tombstones {
  private final Map<UUID, OrderRowChange.Tombstoned> byHoldId;
  private long prunedBeforeMs;

  /** Reads the tombstones from an H2 file. */
  public Tombstones(Database database, long prunedBeforeMs) {
    this.byHoldId = database.readForLog(OrderTables::tombstones);
    this.prunedBeforeMs = prunedBeforeMs;
  }

  public boolean contains(UUID holdId) {
    return byHoldId.containsKey(holdId);
  }

  public int size() {
    return byHoldId.size();
  }

  public List<OrderRowChange.Tombstoned> all() {
    return List.copyOf(byHoldId.values());
  }

  public long prunedBeforeMs() {
    return prunedBeforeMs;
  }

  public OrderRowChange.Tombstoned add(UUID holdId, long timeMs, long logIndex) {
    OrderRowChange.Tombstoned tombstone = new OrderRowChange.Tombstoned(holdId, timeMs, logIndex);
    byHoldId.put(holdId, tombstone);
    return tombstone;
  }

  /** Adds the tombstones that were fetched from another replica. */
  public void addAll(List<OrderRowChange.Tombstoned> tombstones) {
    tombstones.forEach(tombstone -> byHoldId.putIfAbsent(tombstone.holdId(), tombstone));
  }

  /**
   * Moves the prune horizon to this time, unless the horizon is already later, and deletes the
   * tombstones from before the horizon.
   */
  public void prune(long beforeMs) {
    prunedBeforeMs = Math.max(prunedBeforeMs, beforeMs);
    byHoldId.values().removeIf(tombstone -> tombstone.timeMs() < prunedBeforeMs);
  }
}
