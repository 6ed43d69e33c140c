package toystore.order.report;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.LogPrefix;
import toystore.order.log.OrderLog;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.sale.SalesPage;

/**
 * Reads one page of a report: the next orders, and the next cancellations in the journal. Wall
 * clocks can go back, so it looks at every row, whatever the range. A place is a number of orders
 * and of records, with both running hashes.
 */
final class SalesScan {
  /** The rows of one query. H2 keeps a whole result in memory. */
  static final int STEP = 500;

  private static final int MAX_LINES = 10_000;
  private static final Pattern PLACE = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-[0-9a-f]+");

  private record Key(long day, String name, long unitPriceCents) {}

  private static final class Units {
    long sold;
    long cancelled;
  }

  private final OrderLog log;
  private final Journal.View journal;
  private final SalesQuery query;
  private final LogPrefix archived;
  private final OrderLog.Counts end;
  private final Map<Key, Units> lines = new HashMap<>();
  private long orders;
  private long records;

  /** The time that was last converted, and its day. The orders of a batch have the same time. */
  private long lastMs;

  private LocalDate lastDay;

  SalesScan(OrderLog log, SalesQuery query) {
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
  SalesPage page(@Nullable String after, Deadline enough) {
    if (archived.orders() > 0) {
      LocalDate first = dayOf(archivedUntilMs()).plusDays(1);
      if (query.from() == null || query.from().isBefore(first)) {
        return new SalesPage(false, List.of(), "", true, first.toString());
      }
    }
    boolean begins = after == null || !moveTo(after);
    if (begins) {
      orders = archived.orders();
      records = 0;
    }
    do {
      readOrders(Math.min(orders + STEP, end.orders()));
      readRecords(Math.min(records + STEP, end.records()));
    } while (!isAtEnd() && lines.size() < MAX_LINES && !enough.passed());
    return new SalesPage(begins, found(), place(), isAtEnd(), null);
  }

  /** Reads half of the {@code 2 * size} orders after a place; see {@link SalesPage#HALF}. */
  SalesPage half(String after, boolean second, int size) {
    if (!moveTo(after) || orders + 2L * size > end.orders()) {
      return new SalesPage(false, List.of(), after, false, null);
    }
    long afterBoth = orders + 2L * size;
    long until = second ? afterBoth : afterBoth - size;
    orders = until - size;
    while (orders < until) {
      readOrders(Math.min(orders + STEP, until));
    }
    orders = afterBoth;
    return new SalesPage(false, found(), place(), false, null);
  }

  private List<SalesPage.Line> found() {
    List<SalesPage.Line> found = new ArrayList<>(lines.size());
    lines.forEach(
        (key, units) ->
            found.add(
                new SalesPage.Line(
                    key.day(), key.name(), key.unitPriceCents(), units.sold, units.cancelled)));
    return found;
  }

  private boolean isAtEnd() {
    return orders == end.orders() && records == end.records();
  }

  /**
   * Archived orders have lost their times. The last one is not younger than the first order that is
   * kept, nor than the record that has placed or followed it. A restore's record has no own time.
   */
  private long archivedUntilMs() {
    long firstKeptMs = order(archived.orders()).placedAtMs();
    long before =
        journal.countWhile(end.records(), record -> record.ordersAfter() < archived.orders());
    JournalRecord next = before < end.records() ? journal.record(before) : null;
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
    return orders
        + "-"
        + records
        + "-"
        + ofOrders
        + (records == 0 ? "" : record(records - 1).hash());
  }

  private void readOrders(long until) {
    if (orders < until) {
      orders = journal.read(c -> SalesTables.orders(c, orders, until, this::sold));
    }
    for (; orders < until; orders++) {
      LoggedOrder row = order(orders);
      sold(row.placedAtMs(), row.name(), row.unitPriceCents(), row.quantity());
    }
  }

  private void readRecords(long until) {
    if (records < until) {
      records = journal.read(c -> SalesTables.cancellations(c, records, until, this::recorded));
    }
    for (; records < until; records++) {
      recorded(record(records));
    }
  }

  private LoggedOrder order(long number) {
    LoggedOrder row = log.lookup().byNumber(number);
    if (row == null) {
      // It was archived a moment ago. The front end asks again.
      throw ApiException.unavailable("this replica lacks order " + number);
    }
    return row;
  }

  private JournalRecord record(long number) {
    return journal.between(number, number + 1).findFirst().orElseThrow();
  }

  private void sold(long timeMs, String name, long unitPriceCents, int quantity) {
    if (query.covers(dayOf(timeMs))) {
      units(timeMs, name, unitPriceCents).sold += quantity;
    }
  }

  private void recorded(JournalRecord record) {
    long timeMs = record.stamp().wallMs();
    if (record.entry() instanceof OrderCancelled made && query.covers(dayOf(timeMs))) {
      OrdersSince.Sale order = made.from().order();
      units(timeMs, order.name(), order.unitPriceCents()).cancelled +=
          made.cancellation().quantity();
    }
  }

  /** The first release stored names as they were typed. */
  private Units units(long timeMs, String name, long unitPriceCents) {
    long day = dayOf(timeMs).toEpochDay();
    return lines.computeIfAbsent(
        new Key(day, ProductName.canonical(name), unitPriceCents), _ -> new Units());
  }

  private LocalDate dayOf(long timeMs) {
    if (timeMs != lastMs) {
      lastMs = timeMs;
      lastDay = LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), query.zone());
    }
    return lastDay;
  }
}
