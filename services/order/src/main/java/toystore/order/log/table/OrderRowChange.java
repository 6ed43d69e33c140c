package toystore.order.log.table;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.journal.JournalRows;
import toystore.order.log.archive.ArchivedOrder;
import toystore.order.log.archive.ArchivedRange;

/** A row change that has been applied in memory and must be written to H2. */
public sealed interface OrderRowChange {
  /** A new order. */
  record Placed(LoggedOrder row) implements OrderRowChange {}

  /**
   * The small row that replaces an archived order when its full row is dropped. Each such row is a
   * change of its own, rather than a part of {@link Dropped}. The number of changes that wait for
   * H2 is limited, so this also limits the memory that these rows take.
   */
  record Remains(ArchivedOrder order) implements OrderRowChange {}

  /** A new record of the journal. */
  record Recorded(JournalRows rows) implements OrderRowChange {}

  /** The deletion of the full rows of a range of archived orders. */
  record Dropped(ArchivedRange range) implements OrderRowChange {}

  /**
   * A new tombstone, which records that no order may ever refer to this hold.
   *
   * @param timeMs the log time at which the tombstone was created; see {@link Time}
   */
  record Tombstoned(UUID holdId, long timeMs, long logIndex) implements OrderRowChange {}

  /**
   * The log time, which is the latest timestamp in the applied Raft log entries.
   *
   * @param prunedBeforeMs the log time before which all tombstones are deleted
   */
  record Time(long nowMs, long prunedBeforeMs) implements OrderRowChange {}

  /**
   * The first entry of a Raft term.
   *
   * @param leader the member that led in this term, or null if this replica does not know it
   */
  record TermStarted(long firstIndex, long term, @Nullable String leader)
      implements OrderRowChange {}
}
