package toystore.catalog.hold;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.replica.NewIdFilter;

/**
 * The holds that have ended, because they were settled (sold or reserved) or released. H2 contains
 * nearly all of these holds, and memory contains those that are not written yet. Most lookups are
 * for new holds, which have not ended. An in-memory filter ({@link NewIdFilter}) recognizes most
 * new ids without a query to H2.
 *
 * <p>The lock of {@code CatalogState} guards this object, except for {@link #persisted} and {@link
 * #find}.
 */
public final class EndedHolds {
  /**
   * The number of ids that the filter keeps in memory. Under full load, this many holds end within
   * a few seconds.
   */
  private static final int RECENT_IDS = 16_384;

  private final Database database;

  /** Ended holds that are not in H2 yet. */
  private final Map<UUID, EndedHold> unwritten = new ConcurrentHashMap<>();

  private final NewIdFilter ids;

  /**
   * Deletes the rows that an unfinished state transfer from another replica left in the H2 file,
   * and loads the latest ids into the filter.
   */
  public EndedHolds(Database database, LogPosition applied) {
    this.database = database;
    database.write(transaction -> EndedHoldTable.deleteAfter(transaction, applied.index())).join();
    this.ids = NewIdFilter.beyond(NewIdFilter.in(database, "ended_holds", "hold_id"), RECENT_IDS);
  }

  /** Returns whether a Raft log entry before the given index ended this hold. */
  public boolean endedBefore(UUID holdId, long logIndex) {
    if (unwritten.containsKey(holdId)) {
      return true;
    }
    if (ids.isNew(holdId)) {
      return false;
    }
    return database.readForLog(connection -> {
      // Check the log index too. A running state transfer from another replica may already have
      // written holds that were ended by later entries, and these must not count yet.
      EndedHold hold = EndedHoldTable.find(connection, holdId);
      return hold != null && hold.logIndex() < logIndex;
    });
  }

  /** The ended hold with this id, or null. Needs no lock. */
  public @Nullable EndedHold find(UUID holdId) {
    EndedHold hold = unwritten.get(holdId);
    return hold != null
        ? hold
        : database
            .<HoldOrNull>read(connection -> new HoldOrNull(EndedHoldTable.find(connection, holdId)))
            .hold();
  }

  private record HoldOrNull(@Nullable EndedHold hold) {}

  public void add(EndedHold hold) {
    unwritten.put(hold.holdId(), hold);
    ids.add(hold.holdId());
  }

  /**
   * Adds the ids of these holds, which come from another replica, to the filter. Call this method
   * before the holds are written to H2. Otherwise, {@link #endedBefore} would not search H2 for
   * them.
   */
  public void addToFilter(List<EndedHold> holds) {
    holds.forEach(hold -> ids.add(hold.holdId()));
  }

  /**
   * Notes that H2 has committed the changes up to a position. The writer thread calls this method.
   */
  public void persisted(LogPosition position) {
    unwritten.values().removeIf(hold -> hold.logIndex() <= position.index());
  }
}
