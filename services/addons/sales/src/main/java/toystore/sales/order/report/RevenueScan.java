package toystore.sales.order.report;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.message.RevenuePage;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.report.ByLabel;
import toystore.order.log.report.IndexCursor;
import toystore.order.log.report.TableSums;
import toystore.order.log.report.UnitCounter;
import toystore.order.log.report.UnitTally;
import toystore.order.log.table.LogPrefix;
import toystore.protocol.api.SalesQuery;

/**
 * Reads one page of a report: it adds up the next orders, and the next cancellations in the
 * journal.
 *
 * <p>The orders and the journal records are grouped into blocks of consecutive rows. Each block has
 * an index, which shows whether the block can contain rows of the requested days. The scan must
 * check the index of every block, even for a short range of days, because wall clocks can go back
 * and the rows are therefore not sorted by time.
 *
 * <p>A cursor says how many orders and journal records have been scanned, and contains the running
 * hashes of both sequences at that point.
 */
final class RevenueScan implements UnitCounter {
  private static final int MAX_LINES = 10_000;
  private static final Pattern CURSOR = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-[0-9a-f]+");

  private final OrderLog log;
  private final Journal.View journal;
  private final SalesQuery query;
  private final @Nullable ByLabel labels;
  private final LogPrefix archived;
  private final OrderLog.Counts end;
  private final UnitTally tally = new UnitTally();
  private long orders;
  private long records;

  /**
   * The last time that was converted to a day, with the result in {@code lastDay}. This cache works
   * well because all orders of a batch have the same time.
   */
  private long lastMs;

  private LocalDate lastDay;

  /**
   * Prepares the scan of one page.
   *
   * @param takings whether to group the money by payment label, such as cash or card, instead of by
   *     product
   */
  RevenueScan(OrderLog log, SalesQuery query, boolean takings) {
    this.labels = takings ? new ByLabel(new FullOrders(log.journal())::paidBy, this) : null;
    this.log = log;
    this.journal = log.journal();
    this.query = query;
    this.archived = log.archivedPrefix();
    this.end = log.counts();
    this.lastDay = LocalDate.ofInstant(Instant.EPOCH, query.zone());
  }

  /**
   * Returns the next page. It always reads at least one batch of rows.
   *
   * @param after the cursor from the previous page, or null for the first page
   * @param enough the time after which no further batch is begun
   */
  RevenuePage page(@Nullable String after, Deadline enough) {
    LocalDate first = firstDayIfArchived(log, archived, query);
    if (first != null) {
      return new RevenuePage(false, List.of(), "", true, first.toString());
    }
    boolean begins = after == null || !moveTo(after);
    if (begins) {
      orders = archived.orders();
      records = 0;
    }
    IndexCursor ofOrders = log.index().orders().onDays(query);
    IndexCursor ofRecords = log.index().journal().onDays(query);
    do {
      orders = countOrders(Math.min(ofOrders.next(orders), end.orders()));
      records = countRecords(Math.min(ofRecords.next(records), end.records()));
    } while (!isAtEnd() && tally.size() < MAX_LINES && !enough.passed());
    // The first release stored product names as they were typed, so convert them to their canonical
    // form.
    return new RevenuePage(
        begins,
        tally.lines(labels == null ? ProductName::canonical : label -> label),
        cursor(),
        isAtEnd(),
        null);
  }

  private boolean isAtEnd() {
    return orders == end.orders() && records == end.records();
  }

  /**
   * Checks whether a range of days may include archived orders. If so, returns the first day after
   * the archived orders, which is the earliest day at which a range may begin. Otherwise returns
   * null.
   */
  static @Nullable LocalDate firstDayIfArchived(
      OrderLog log, LogPrefix archived, SalesQuery range) {
    if (archived.orders() == 0) {
      return null;
    }
    Instant until = Instant.ofEpochMilli(archivedUntilMs(log, archived.orders()));
    LocalDate first = LocalDate.ofInstant(until, range.zone()).plusDays(1);
    return range.from() == null || range.from().isBefore(first) ? first : null;
  }

  /**
   * Returns an upper bound for the time of the last archived order. The store does not keep the
   * times of archived orders. So this method takes two times that cannot be before that order, and
   * returns the earlier one.
   *
   * <p>The first is the time of the first order that is not archived. The second is the time of the
   * journal record that placed the last archived order. If no record placed that order, it is the
   * time of the first record after the order. A record that a restore wrote is not used, because it
   * only copies the time of an earlier record.
   */
  private static long archivedUntilMs(OrderLog log, long archived) {
    long firstKeptMs = required(log.lookup().byNumber(archived), archived).placedAtMs();
    Journal.View journal = log.journal();
    long before = journal.countWhile(journal.count(), record -> record.ordersAfter() < archived);
    JournalRecord next = journal.record(before);
    return next == null || next.entry().fromRestore()
        ? firstKeptMs
        : Math.min(firstKeptMs, next.stamp().wallMs());
  }

  /**
   * Moves the scan to a cursor. Returns false if the cursor does not belong to this replica's
   * history, or if orders after it have been archived.
   */
  private boolean moveTo(String cursor) {
    Matcher parts = CURSOR.matcher(cursor);
    if (!parts.matches()) {
      return false;
    }
    orders = Long.parseLong(parts.group(1));
    records = Long.parseLong(parts.group(2));
    return orders >= archived.orders()
        && orders <= end.orders()
        && records <= end.records()
        && cursor().equals(cursor);
  }

  private String cursor() {
    String ofOrders = orders == archived.orders() ? archived.hash() : order(orders - 1).hash();
    // A replica of another release may continue the scan from this cursor, so its format must not
    // change.
    return orders
        + "-"
        + records
        + (labels == null ? "-" : "-0")
        + ofOrders
        + (records == 0 ? "" : record(records - 1).hash());
  }

  /**
   * Adds up the next orders: a whole block from its stored sums if possible, and otherwise a batch
   * of single rows. Returns the number of the first order that it has not added.
   */
  private long countOrders(long from) {
    UnitCounter each = labels == null ? this : labels;
    long next = labels == null ? from : log.index().orders().countTakings(from, end.orders(), this);
    next = next > from ? next : fromFile(log.sums().orders(), from, end.orders(), each);
    for (; next < TableSums.endOfStep(from, end.orders()); next++) {
      each.count(order(next));
    }
    return next;
  }

  /** Like {@link #countOrders}, for the records of the journal. */
  private long countRecords(long from) {
    UnitCounter each = labels == null ? this : labels;
    long next =
        labels == null
            ? fromFile(log.sums().journal(), from, end.records(), this)
            : log.index().journal().countTakings(from, end.records(), this);
    long last = Math.max(next, TableSums.endOfStep(from, end.records()));
    journal.between(next, last).forEach(each::count);
    return last;
  }

  private long fromFile(TableSums table, long from, long end, UnitCounter each) {
    return from == end ? end : journal.read(connection -> table.read(connection, from, end, each));
  }

  private LoggedOrder order(long number) {
    return required(log.lookup().byNumber(number), number);
  }

  static LoggedOrder required(@Nullable LoggedOrder row, long number) {
    if (row == null) {
      // The order was archived during this scan. The front end retries the call.
      throw ApiException.unavailable("this replica lacks order " + number);
    }
    return row;
  }

  private JournalRecord record(long number) {
    return journal.between(number, number + 1).findFirst().orElseThrow();
  }

  @Override
  public void count(long timeMs, String name, long unitPriceCents, long sold, long cancelled) {
    LocalDate day = dayOf(timeMs);
    if (query.covers(day)) {
      tally.add(day.toEpochDay(), name, unitPriceCents, sold, cancelled);
    }
  }

  private LocalDate dayOf(long timeMs) {
    if (timeMs != lastMs) {
      lastMs = timeMs;
      lastDay = LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), query.zone());
    }
    return lastDay;
  }
}
