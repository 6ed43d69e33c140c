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
 * Reads one page of the sales, refunds and payouts of some days, in the order in which they
 * happened. A place is a number of orders and of records, and the place at which the log ended for
 * the first page. So a list also ends while the store sells, and never spans a restore.
 */
public final class BookingScan {
  private static final int MAX_ROWS = 1_000;
  private static final BigDecimal NOTHING = BigDecimal.valueOf(0, 2);
  private static final Pattern PLACE =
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
   * @param after the place of the previous page, or null
   * @throws ApiException with status 400 if that is no place, and 410 if a restore has lost it or
   *     the days have archived orders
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
    Matcher place = PLACE.matcher(after == null ? "" : after);
    if (after == null) {
      end = now;
    } else if (place.matches()) {
      orders = Long.parseLong(place.group(1));
      records = Long.parseLong(place.group(2));
      end = new OrderLog.Counts(Long.parseLong(place.group(4)), Long.parseLong(place.group(5)));
      if (end.orders() > now.orders()
          || end.records() > now.records()
          || !endPlace().equals(place.group(3))) {
        throw new ApiException(
            410, "a restore or an archive has ended this list; read from the beginning");
      }
    } else {
      throw ApiException.badRequest("after must come from the Link of the previous page");
    }
    orders = Math.max(orders, archived.orders());
  }

  private String endPlace() {
    LoggedOrder order = end.orders() == 0 ? null : log.lookup().byNumber(end.orders() - 1);
    JournalRecord record = journal.record(end.records() - 1);
    return end.orders()
        + "-"
        + end.records()
        + "-"
        + (order == null ? RunningHash.START : order.hash()).substring(0, 8)
        + (record == null ? RunningHash.START : record.hash()).substring(0, 8);
  }

  /** Reads at least one row, and begins no further one after the deadline. */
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
    return new Found<>(found, orders + "-" + records + "-" + endPlace());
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
      // The order may be archived, but its refunds know it.
      long refund = journal.list(OrderCancelled.of(paid.order()), -1, 1).getFirst();
      OrdersSince.Sale order = ((OrderCancelled) journal.entry(refund)).from().order();
      addBack(time, order, -paid.cents(), PaidBy.OWED, null);
      addBack(time, order, paid.cents(), paid.paidBy(), null);
    }
  }

  /** Adds a refund, or without one, a half of a payout. */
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
