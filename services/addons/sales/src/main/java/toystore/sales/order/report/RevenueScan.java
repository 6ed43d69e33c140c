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
 * Reads one page of a report: the next orders, and the next cancellations in the journal. Wall
 * clocks can go back, so it asks the index of every block, whatever the range. A place is a number
 * of orders and of records, with both running hashes.
 */
final class RevenueScan implements UnitCounter {
  private static final int MAX_LINES = 10_000;
  private static final Pattern PLACE = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-[0-9a-f]+");

  private final OrderLog log;
  private final Journal.View journal;
  private final SalesQuery query;
  private final @Nullable ByLabel labels;
  private final LogPrefix archived;
  private final OrderLog.Counts end;
  private final UnitTally tally = new UnitTally();
  private long orders;
  private long records;

  /** The time that was last converted, and its day. The orders of a batch have the same time. */
  private long lastMs;

  private LocalDate lastDay;

  /**
   * @param takings whether the lines have labels in place of products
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
   * Reads at least one step.
   *
   * @param after the place of the previous page, or null
   * @param enough when to begin no further step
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
    // The first release stored names as they were typed.
    return new RevenuePage(
        begins,
        tally.lines(labels == null ? ProductName::canonical : label -> label),
        place(),
        isAtEnd(),
        null);
  }

  private boolean isAtEnd() {
    return orders == end.orders() && records == end.records();
  }

  /** The first day without archived orders if a range begins before it, and otherwise null. */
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
   * Archived orders have lost their times. The last one is not younger than the first order that is
   * kept, nor than the record that has placed or followed it. A restore's record has no own time.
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

  /** Returns whether this log has the place, and all orders after it. */
  private boolean moveTo(String place) {
    Matcher parts = PLACE.matcher(place);
    if (!parts.matches()) {
      return false;
    }
    orders = Long.parseLong(parts.group(1));
    records = Long.parseLong(parts.group(2));
    return orders >= archived.orders()
        && orders <= end.orders()
        && records <= end.records()
        && place().equals(place);
  }

  private String place() {
    String ofOrders = orders == archived.orders() ? archived.hash() : order(orders - 1).hash();
    // Replicas of other releases continue a scan from this text, so its form must not change.
    return orders
        + "-"
        + records
        + (labels == null ? "-" : "-0")
        + ofOrders
        + (records == 0 ? "" : record(records - 1).hash());
  }

  /** Counts the next block or step of orders, and returns the number after it. */
  private long countOrders(long from) {
    UnitCounter each = labels == null ? this : labels;
    long next = labels == null ? from : log.index().orders().countTakings(from, end.orders(), this);
    next = next > from ? next : fromFile(log.sums().orders(), from, end.orders(), each);
    for (; next < TableSums.endOfStep(from, end.orders()); next++) {
      each.count(order(next));
    }
    return next;
  }

  /** Counts the next block or step of records, and returns the number after it. */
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
      // It was archived a moment ago. The front end asks again.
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
