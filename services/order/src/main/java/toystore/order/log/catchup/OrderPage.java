package toystore.order.log.catchup;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.table.OrderRowChange;
import toystore.protocol.api.Added;
import toystore.replica.MissedStateFetcher;

/**
 * A page of the orders and journal records that a replica missed and fetches from another replica.
 *
 * @param position the Raft log position up to which the other replica had applied entries when it
 *     made the page
 * @param time the log time at this position, and the log time before which tombstones have been
 *     deleted
 * @param complete whether this is the last page that the replica needs
 * @param ranges ranges of archived orders. A page with ranges has no {@code rows}, and is never the
 *     last page
 * @param tombstones all tombstones that exist at {@code position}. A tombstone marks a hold that no
 *     order may use. The list is empty except in the last page
 * @param next how many orders and records the fetching replica has after it installs this page
 * @param journal the page's journal records, or null if it has none; see {@link JournalCatchUp}
 */
public record OrderPage(
    LogPosition position,
    OrderRowChange.Time time,
    boolean complete,
    List<ArchivedRange> ranges,
    List<LoggedOrder> rows,
    List<OrderRowChange.Tombstoned> tombstones,
    Key next,
    @Added @Nullable List<JournalRecord> journal)
    implements MissedStateFetcher.Page<OrderPage.Key> {
  /** Creates a page without journal records. */
  public OrderPage(
      LogPosition position,
      OrderRowChange.Time time,
      boolean complete,
      List<ArchivedRange> ranges,
      List<LoggedOrder> rows,
      List<OrderRowChange.Tombstoned> tombstones,
      Key next) {
    this(position, time, complete, ranges, rows, tombstones, next, null);
  }

  /**
   * Returns a copy of this page that also contains journal records. The records must directly
   * follow the records that the fetching replica already has according to {@code known}.
   */
  public OrderPage withJournal(Key known, List<JournalRecord> records) {
    long count = known.records() + records.size();
    return new OrderPage(
        position,
        time,
        complete,
        ranges,
        rows,
        tombstones,
        new Key(next.archived(), next.orders(), count == 0 ? null : count),
        records.isEmpty() ? null : records);
  }

  /**
   * The cursor of a catch-up: how many orders and records the fetching replica already has.
   *
   * @param archived the number of its archived orders
   * @param orders the number of all its orders, archived or not
   * @param journal the number of its journal records; null means 0
   */
  public record Key(long archived, long orders, @Added @Nullable Long journal) {
    public Key(long archived, long orders) {
      this(archived, orders, null);
    }

    public long records() {
      return requireNonNullElse(journal, 0L);
    }
  }

  @Override
  public @Nullable Key lastKey() {
    return ranges.isEmpty() && rows.isEmpty() && journal == null ? null : next;
  }
}
