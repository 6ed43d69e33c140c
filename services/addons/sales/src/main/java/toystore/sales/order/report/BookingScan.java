package toystore.sales.order.report;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.message.Found;
import toystore.internal.message.RevenuePage;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.report.IndexCursor;
import toystore.order.log.report.IndexKey;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderCursor;
import toystore.protocol.api.Booking;
import toystore.protocol.api.Refund;
import toystore.protocol.api.SalesQuery;

/**
 * Reads one page of the sales, refunds and payouts in a range of days, in the order in which they
 * happened.
 *
 * <p>A cursor says how many orders and journal records have been scanned. It also says how many of
 * each the store had when the first page was read. The list stops at that point, so it is finite
 * even while the store keeps selling. The cursor includes the running hashes at that point too, so
 * a cursor is rejected if a restore has changed the listed history.
 */
public final class BookingScan {
  private static final int MAX_ROWS = 1_000;
  private static final BigDecimal NOTHING = BigDecimal.valueOf(0, 2);
  private static final Pattern CURSOR =
      Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-(([0-9]{1,18})-([0-9]{1,18})-[0-9a-f]{16})");

  private final OrderLog log;
  private final Journal.View journal;
  private final FullOrders views;
  private final SalesQuery days;
  private final OrderLog.Counts end;
  private final List<Booking> found = new ArrayList<>();
  private long orders;
  private long records;

  /**
   * Prepares the scan of one page.
   *
   * @param after the cursor from the previous page, or null for the first page
   * @throws ApiException with status 400 if {@code after} is not a cursor, and 410 if a restore has
   *     made it invalid or the range includes archived orders
   */
  public BookingScan(OrderLog log, SalesQuery days, @Nullable String after) {
    this.log = log;
    this.journal = log.journal();
    this.views = new FullOrders(journal);
    this.days = days;
    LogPrefix archived = log.archivedPrefix();
    OrderLog.Counts now = log.counts();
    LocalDate first = RevenueScan.firstDayIfArchived(log, archived, days);
    if (first != null) {
      throw new ApiException(410, RevenuePage.ARCHIVED + first);
    }
    Matcher cursor = CURSOR.matcher(after == null ? "" : after);
    if (after == null) {
      end = now;
    } else if (cursor.matches()) {
      orders = Long.parseLong(cursor.group(1));
      records = Long.parseLong(cursor.group(2));
      end = new OrderLog.Counts(Long.parseLong(cursor.group(4)), Long.parseLong(cursor.group(5)));
      if (end.orders() > now.orders()
          || end.records() > now.records()
          || !endCursor().equals(cursor.group(3))) {
        throw new ApiException(
            410, "a restore or an archive has ended this list; read from the beginning");
      }
    } else {
      throw ApiException.badRequest("after must come from the Link of the previous page");
    }
    orders = Math.max(orders, archived.orders());
  }

  private String endCursor() {
    LoggedOrder order = end.orders() == 0 ? null : log.lookup().byNumber(end.orders() - 1);
    JournalRecord record = journal.record(end.records() - 1);
    return end.orders()
        + "-"
        + end.records()
        + "-"
        + (order == null ? RunningHash.START : order.hash()).substring(0, 8)
        + (record == null ? RunningHash.START : record.hash()).substring(0, 8);
  }

  /**
   * Returns the page. It scans at least one order or record, and begins no further one once {@code
   * enough} has passed.
   */
  public Found<List<Booking>> page(Deadline enough) {
    IndexCursor sales = log.index().orders().onDays(days);
    IndexCursor moneyBack = log.index().journal().onDays(days, IndexKey.MONEY_BACK.of(""));
    OrderCursor rows = new OrderCursor(log.lookup());
    JournalRecord record = null;
    do {
      orders = Math.min(sales.next(orders), end.orders());
      records = Math.min(moneyBack.next(records), end.records());
      record = record == null && records < end.records() ? journal.record(records) : record;
      if (record != null && record.orders() <= orders) {
        add(record);
        record = null;
        records++;
      } else if (orders < end.orders()) {
        add(RevenueScan.required(rows.get(orders), orders));
        orders++;
      } else {
        return new Found<>(found, null);
      }
    } while (found.size() < MAX_ROWS - 1 && !enough.passed());
    return new Found<>(found, orders + "-" + records + "-" + endCursor());
  }

  private void add(LoggedOrder order) {
    Instant time = Instant.ofEpochMilli(order.placedAtMs());
    LocalDate day = LocalDate.ofInstant(time, days.zone());
    if (days.covers(day)) {
      BigDecimal total = BigDecimal.valueOf(order.unitPriceCents() * order.quantity(), 2);
      found.add(
          new Booking(
              day.toString(),
              time.toString(),
              "sale",
              order.number(),
              ProductName.canonical(order.name()),
              order.quantity(),
              0,
              total,
              NOTHING,
              total,
              views.paidBy(order.sale()),
              views.exchangeOf(order.sale()),
              null));
    }
  }

  private void add(JournalRecord record) {
    Instant time = Instant.ofEpochMilli(record.stamp().wallMs());
    if (!days.covers(LocalDate.ofInstant(time, days.zone()))) {
      return;
    }
    if (record.entry() instanceof OrderCancelled made) {
      String label = PaidBy.of(made.refund(), () -> views.paidBy(made.from().order()));
      addBack(time, made.from().order(), made.cents(), label, views.refund(record, null));
    } else if (record.entry() instanceof PaidOut paid) {
      // The order may be archived, so take its details from the record of its first refund.
      long refund = journal.list(OrderCancelled.indexId(paid.order()), -1, 1).getFirst();
      OrdersSince.Sale order = ((OrderCancelled) journal.entry(refund)).from().order();
      addBack(time, order, -paid.cents(), PaidBy.OWED, null);
      addBack(time, order, paid.cents(), paid.paidBy(), null);
    }
  }

  /**
   * Adds a row for money that goes back to a buyer. The row is a refund, or, if {@code refund} is
   * null, one of the two rows of a payout. The first row of a payout removes the amount from the
   * payment label {@code owed}. The second adds it to the label under which staff paid it, such as
   * cash.
   */
  private void addBack(
      Instant time,
      OrdersSince.Sale order,
      long cents,
      @Nullable String label,
      @Nullable Refund refund) {
    found.add(
        new Booking(
            LocalDate.ofInstant(time, days.zone()).toString(),
            time.toString(),
            refund == null ? Booking.PAYOUT : "refund",
            order.number(),
            ProductName.canonical(order.name()),
            0,
            refund == null ? 0 : refund.quantity(),
            NOTHING,
            BigDecimal.valueOf(cents, 2),
            BigDecimal.valueOf(-cents, 2),
            label,
            refund == null || refund.exchangedFor() == null ? null : order.number(),
            refund == null ? null : refund.calledOff()));
  }
}
