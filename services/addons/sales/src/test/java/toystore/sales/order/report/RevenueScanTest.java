package toystore.sales.order.report;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ReportParameters;
import toystore.internal.id.Uuids;
import toystore.internal.message.RevenuePage;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.ExtensionNoted;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.report.TableSums;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SalesQuery;
import toystore.sales.order.calloff.CallOffFeature;
import toystore.sales.order.log.AppendingFeature;
import toystore.tests.support.random.Seeds;

/** The journal gets its entries from the test, not from the rules. */
class RevenueScanTest {
  private static final SalesQuery ALL = query("day", null, null, "UTC");

  /** A page then has one step. */
  private static final Deadline PASSED = Deadline.in(Duration.ZERO);

  private final AppendingFeature feature = new AppendingFeature();
  @AutoClose private final InstantLog log;

  RevenueScanTest(@TempDir Path directory) {
    log =
        new InstantLog(
            directory, journal -> List.of(feature, new CallOffFeature(journal.forLog())));
  }

  private static SalesQuery query(
      String by, @Nullable String from, @Nullable String to, String zone) {
    return ReportParameters.parse(name ->
        switch (name) {
          case "by" -> by;
          case "from" -> from;
          case "to" -> to;
          default -> zone;
        });
  }

  private static long ms(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  private static OrderLogCommand.Entry purchase(String name, int quantity, long cents) {
    return new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), name, quantity, cents, 1, 1);
  }

  private LoggedOrder buy(long timeMs, String name, int quantity, long cents) {
    log.commit(new OrderLogCommand.Place(1, timeMs, List.of(purchase(name, quantity, cents))));
    return requireNonNull(log.state().lookup().byNumber(log.state().head().orders() - 1));
  }

  private void append(long timeMs, JournalEntry entry) {
    feature.append(log, timeMs, entry);
  }

  private static CheckoutRow basket(Checkout.State state, String name, int quantity, long cents) {
    var lines = List.of(new CheckoutRow.Line(name, quantity, cents, 1));
    return new CheckoutRow(
        UUID.randomUUID(), Uuids.fresh(), state, false, "ann", null, 1, 1, -1, lines);
  }

  private static RequestKey key() {
    return new RequestKey(Uuids.fresh(), Uuids.fresh());
  }

  private void cancel(long timeMs, LoggedOrder order, int quantity, boolean restock) {
    var made = new Cancellation(order.number(), quantity, restock, null, 0);
    append(timeMs, new OrderCancelled(key(), new BoughtOrder(order.sale(), null), made, null));
  }

  private void archive(long end) {
    String hash = requireNonNull(log.state().lookup().byNumber(end - 1)).hash();
    log.commit(new OrderLogCommand.Archive(1, log.state().archived(), end, hash));
    log.state().persist().join();
  }

  private RevenuePage page(SalesQuery query, @Nullable String after) {
    return new RevenueScan(log.state(), query, false).page(after, PASSED);
  }

  private static List<String> lines(RevenuePage page) {
    return page.lines().stream()
        .map(line ->
            "%s %s at %d: +%d -%d"
                .formatted(
                    LocalDate.ofEpochDay(line.period()),
                    line.name(),
                    line.unitPriceCents(),
                    line.sold(),
                    line.cancelled()))
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @DisplayName("A day has its first and its last millisecond, whatever its length and its offset")
  @CsvSource({
    "Europe/Berlin,       2027-03-28, 2027-03-27T23:00:00Z, 2027-03-28T22:00:00Z",
    "Europe/Berlin,       2027-10-31, 2027-10-30T22:00:00Z, 2027-10-31T23:00:00Z",
    "Asia/Kathmandu,      2027-01-08, 2027-01-07T18:15:00Z, 2027-01-08T18:15:00Z",
    "Australia/Lord_Howe, 2027-04-04, 2027-04-03T13:00:00Z, 2027-04-04T13:30:00Z",
    "America/Sao_Paulo,   2018-11-04, 2018-11-04T03:00:00Z, 2018-11-05T02:00:00Z"
  })
  void daysFollowTheZone(String zone, String day, String begin, String end) {
    int units = 1;
    for (long timeMs : List.of(ms(begin) - 1, ms(begin), ms(end) - 1, ms(end))) {
      cancel(timeMs, buy(timeMs, "Tux", units, 5), units, true);
      units *= 10;
    }

    assertThat(lines(page(query("day", day, day, zone), null)))
        .containsExactly(day + " Tux at 5: +110 -110");
  }

  @Test
  @DisplayName(
      "A cancellation counts on its own day at the price paid, also once its order is archived")
  void cancellationOutlivesItsOrder() {
    LoggedOrder old = buy(ms("2027-01-08T20:00:00Z"), "Tux", 5, 100);
    buy(ms("2027-01-08T21:00:00Z"), "Tux", 1, 100);
    buy(ms("2027-01-10T10:00:00Z"), "Tux", 1, 300);
    cancel(ms("2027-01-10T11:00:00Z"), old, 2, false);
    SalesQuery later = query("day", "2027-01-09", null, "UTC");
    List<String> expected = List.of("2027-01-10 Tux at 100: +0 -2", "2027-01-10 Tux at 300: +1 -0");

    assertThat(lines(page(later, null))).isEqualTo(expected);
    archive(1);
    assertThat(lines(page(later, null))).isEqualTo(expected);
    assertThat(page(ALL, null).firstDay()).isEqualTo("2027-01-09");
    assertThat(page(query("product", "2027-01-08", null, "UTC"), null))
        .returns("2027-01-09", RevenuePage::firstDay)
        .returns(List.of(), RevenuePage::lines);
    assertThat(page(query("day", "2027-01-09", null, "Asia/Tokyo"), null).firstDay())
        .isEqualTo("2027-01-10");
  }

  @Test
  @DisplayName("The journal tells when the last archived order was placed, but a restore does not")
  void journalNarrowsTheFirstDay() {
    append(
        ms("2027-01-01T10:00:00Z"),
        new CheckoutEntry.Confirmed(basket(Checkout.State.CONFIRMED, "Tux", 1, 1)));
    buy(ms("2027-01-05T10:00:00Z"), "Tux", 1, 1);
    append(ms("2027-01-01T10:00:00Z"), new JournalEntry.Restored());
    buy(ms("2027-01-09T10:00:00Z"), "Tux", 1, 1);

    archive(1);
    assertThat(page(ALL, null).firstDay()).isEqualTo("2027-01-02");
    archive(2);
    assertThat(page(ALL, null).firstDay()).isEqualTo("2027-01-10");
  }

  @Test
  @DisplayName("A page continues from a cursor of this log, and begins again after any other")
  void placesAreChecked() {
    SalesQuery query = query("day", "1970-01-02", null, "UTC");
    buy(1, "Tux", 1, 1);
    String first = page(query, null).place();
    cancel(1, buy(1, "Tux", 1, 1), 1, true);
    String second = page(query, first).place();
    buy(1, "Tux", 1, 1);

    assertThat(page(query, first).begins()).isFalse();
    for (String lost :
        List.of(
            second.replace("2-2-", "1-2-"), second.replace("2-2-", "2-1-"), "4-2-0", "3-3-0", "")) {
      assertThat(page(query, lost).begins()).as(lost).isTrue();
    }
    archive(2);
    assertThat(page(query, first).begins()).isTrue();
    assertThat(page(query, second).begins()).isFalse();
  }

  @Test
  @DisplayName(
      "Blocks have the sums of their rows, also after a start, an upgrade, damage and archiving")
  void blocksEqualRows() {
    Random random = Seeds.random();
    ZoneId zone = ZoneId.of("Asia/Kathmandu");
    SalesQuery query = query("day", "2027-01-08", null, zone.getId());
    Map<String, Long> expected = new TreeMap<>();
    LoggedOrder first = buy(1, "Tux", 1, 7);
    for (int i = 0; i < 10; i++) {
      buy(1, "Tux", 1, 7);
    }
    int restart = random.nextInt(TableSums.BLOCK_ROWS);
    for (int i = 0; i < TableSums.BLOCK_ROWS; i++) {
      if (i == restart) {
        log.restart();
      }
      // Within a quarter of an hour around a midnight.
      long timeMs = ms("2027-01-08T18:15:00Z") + random.nextInt(-900_000, 900_000);
      long day = LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), zone).toEpochDay();
      String name = "P" + random.nextInt(3);
      int cents = random.nextInt(2);
      log.commit(
          new OrderLogCommand.Place(
              1, timeMs, List.of(purchase(name, 1, cents), purchase(name, 2, cents))));
      cancel(timeMs, first, 1, true);
      count(expected, day + "+" + name + " " + cents, 3);
      count(expected, day + "-Tux 7", 1);
    }
    log.state().persist().join();

    // A page has one step, which is a block or an eighth of one.
    assertPages(query, expected, 3);
    log.execute("DELETE FROM orders_sums; DELETE FROM journal_sums");
    assertPages(query, expected, 17);
    log.restart();
    assertPages(query, expected, 3);
    log.execute("UPDATE orders_sums SET block = (SELECT block FROM orders_sums WHERE number = 1)");
    assertPages(query, expected, 10);
    archive(5);
    log.execute("DELETE FROM orders_sums");
    log.restart();
    assertPages(query, expected, 10);
  }

  private void assertPages(SalesQuery query, Map<String, Long> expected, int count) {
    Map<String, Long> found = new TreeMap<>();
    List<RevenuePage> pages = new ArrayList<>(List.of(page(query, null)));
    while (!pages.getLast().last()) {
      pages.add(page(query, pages.getLast().place()));
    }
    pages.forEach(page -> count(found, page));
    assertThat(found).isEqualTo(expected);
    assertThat(pages.size()).isEqualTo(count);
  }

  @Test
  @DisplayName("An order of the first release counts at the time that it shows, under today's name")
  void ordersOfTheFirstRelease() {
    log.commit(
        new OrderLogCommand.Place(
            ms("2026-11-30T12:00:00Z"), null, List.of(purchase("Ba\u0308r", 2, 7))));
    buy(ms("2026-11-30T13:00:00Z"), "B\u00e4r", 1, 7);

    assertThat(lines(page(ALL, null)))
        .containsExactly("2026-11-30 B\u00e4r at 7: +1 -0", "2026-11-30 B\u00e4r at 7: +2 -0");
  }

  @Test
  @DisplayName("The cancellation with the longest texts is found in H2")
  void longestCancellation() {
    IntFunction<String> text = "\ud83d\udc27"::repeat;
    LoggedOrder order = buy(1, text.apply(ProductName.MAX_LENGTH), 1, 1);
    var pools = Collections.nCopies(8, new PoolUse(text.apply(ProductName.MAX_LENGTH), 1_000_000));
    append(
        1,
        new OrderCancelled(
            key(),
            new BoughtOrder(
                order.sale(), text.apply(InputLimits.MAX_LABEL), pools, null, null, null),
            new Cancellation(0, 1, true, text.apply(InputLimits.MAX_REASON), 0),
            null));
    log.state().persist().join();

    assertThat(lines(page(ALL, null))).singleElement().asString().endsWith("+1 -1");
  }

  @Test
  @DisplayName("Pages that are read between random sales add up to a naive report")
  void pagesAddUp() {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    ZoneId zone = ZoneId.of("Pacific/Chatham");
    SalesQuery query = query("day", "2027-04-03", "2027-04-05", zone.getId());
    Map<String, Long> expected = new TreeMap<>();
    Map<String, Long> found = new TreeMap<>();
    String place = null;
    int pages = 0;
    LoggedOrder last = buy(1, "Tux", 9, 1);
    for (int round = 0; round < 2; round++) {
      int steps = round == 0 ? 2 * TableSums.STEP : 50;
      int written = random.nextInt(steps);
      for (int i = 0; i < steps; i++) {
        if (i == written) {
          log.state().persist().join();
        }
        // The clock goes back as often as forward.
        long timeMs = ms("2027-04-01T12:00:00Z") + random.nextLong(Duration.ofDays(5).toMillis());
        String name = "P" + random.nextInt(4);
        int units = random.nextInt(1, 9);
        long cents = random.nextLong(3);
        String counted = "+" + name + " " + cents;
        switch (random.nextInt(4)) {
          case 0 -> last = buy(timeMs, name, units, cents);
          case 1 ->
              append(
                  timeMs,
                  new CheckoutEntry.Confirmed(
                      basket(Checkout.State.CONFIRMED, name, units, cents)));
          case 2 -> {
            cancel(timeMs, last, units, random.nextBoolean());
            counted = "-" + last.name() + " " + last.unitPriceCents();
          }
          default -> {
            append(
                timeMs,
                new CheckoutEntry.Reserved(
                    key(), basket(Checkout.State.RESERVED, name, units, cents)));
            units = 0;
          }
        }
        LocalDate day = Instant.ofEpochMilli(timeMs).atZone(zone).toLocalDate();
        if (day.getDayOfMonth() >= 3 && day.getDayOfMonth() <= 5) {
          count(expected, day.toEpochDay() + counted, units);
        }
      }
      RevenuePage page;
      do {
        page = page(query, place);
        assertThat(page.begins()).isEqualTo(pages++ == 0);
        place = page.place();
        count(found, page);
      } while (!page.last());
      assertThat(found).as("seed %d", seed).isEqualTo(expected);
    }
    assertThat(pages).isGreaterThanOrEqualTo(3);
  }

  private static void count(Map<String, Long> sums, String key, long units) {
    if (units > 0) {
      sums.merge(key, units, Long::sum);
    }
  }

  private static void count(Map<String, Long> sums, RevenuePage page) {
    for (RevenuePage.Line line : page.lines()) {
      String what = line.name() + " " + line.unitPriceCents();
      count(sums, line.period() + "+" + what, line.sold());
      count(sums, line.period() + "-" + what, line.cancelled());
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 33", "1, 0", "1, 100", "3, 450", "1000, 7"})
  @DisplayName("A refund counts its units and its amount, from memory, from rows and from a block")
  void refundCountsItsAmount(int units, long cents) {
    LoggedOrder order = buy(1, "Tux", InputLimits.MAX_QUANTITY, 100);
    List<Integer> named = IntStream.range(900_000, 900_000 + units).boxed().toList();
    var row =
        new RefundRow(
            1,
            named,
            true,
            false,
            cents,
            0,
            true,
            "€".repeat(64),
            "ann",
            1,
            1,
            null,
            null,
            null,
            null);
    var made = new Cancellation(0, units, false, "🎫".repeat(InputLimits.MAX_REASON), 0);
    var uses = Collections.nCopies(PoolUse.MAX_POOLS, new PoolUse("🎫".repeat(64), 1));
    append(
        1,
        new OrderCancelled(
            key(), new BoughtOrder(order.sale(), "ann", uses, null, null, null), made, row));
    List<Long> expected = List.of((long) units, cents);

    assertThat(refunded()).isEqualTo(expected);
    log.restart();
    assertThat(refunded()).isEqualTo(expected);
    // Filling a block takes a moment, and only its negative number of units is special.
    for (int i = 0; units == 0 && i < TableSums.BLOCK_ROWS; i++) {
      append(1, new ExtensionNoted(key()));
    }
    log.restart();
    assertThat(refunded()).isEqualTo(expected);
  }

  /** The units and the cents, as the front end of every release adds them up. */
  private List<Long> refunded() {
    List<RevenuePage.Line> lines = page(ALL, null).lines();
    return List.of(
        lines.stream().mapToLong(RevenuePage.Line::cancelled).sum(),
        lines.stream().mapToLong(line -> line.cancelled() * line.unitPriceCents()).sum());
  }

  @Test
  @DisplayName(
      "The takings find the labels of 1.2.0 on their day, between whole blocks of other days")
  void takingsHaveLabels() {
    long day = ms("2027-01-08T20:00:00Z");
    for (String reference :
        List.of("counter:cash", "counter:card:7", "counter:cashier", "exchange:0:1:2.00")) {
      log.commit(
          new OrderLogCommand.Place(
              1, 1L, Stream.generate(() -> purchase("Tux", 1, 1)).limit(2_500).toList()));
      var lines = List.of(new CheckoutRow.Line("Tux", 2, 100, 1));
      append(
          day,
          new CheckoutEntry.Confirmed(
              new CheckoutRow(
                  UUID.randomUUID(),
                  Uuids.fresh(),
                  Checkout.State.CONFIRMED,
                  false,
                  null,
                  reference,
                  1,
                  1,
                  -1,
                  lines)));
      LoggedOrder order =
          requireNonNull(log.state().lookup().byNumber(log.state().head().orders() - 1));
      var unpaid =
          new RefundRow(
              1, List.of(), false, false, 30, 170, false, null, null, 3, 3, null, null, null, null);
      append(
          day,
          new OrderCancelled(
              key(),
              new BoughtOrder(order.sale(), null),
              new Cancellation(order.number(), 0, false, null, 2),
              unpaid));
    }
    cancel(day, buy(1, "Tux", 1, 7), 1, true);
    log.state().persist().join();

    RevenuePage page =
        new RevenueScan(log.state(), query("product", "2027-01-08", "2027-01-08", "UTC"), true)
            .page(null, Deadline.in(Duration.ofMinutes(1)));

    Map<String, Long> net = new HashMap<>();
    page.lines()
        .forEach(line ->
            net.merge(
                line.name(), line.unitPriceCents() * (line.sold() - line.cancelled()), Long::sum));
    assertThat(net).isEqualTo(Map.of("cash", 170L, "card", 170L, "counter", 140L, "", 193L));
  }

  @Test
  @DisplayName("A payout moves its money from owed to its label, also on a day without any sale")
  void payoutCountsOnItsDay() throws Exception {
    for (int day = 7; day <= 9; day++) {
      append(ms("2027-01-0" + day + "T10:00:00Z"), new PaidOut(key(), 0, day, "cash", null));
    }
    log.state().persist().join();
    SalesQuery day = query("day", "2027-01-08", "2027-01-08", "UTC");

    RevenuePage takings = new RevenueScan(log.state(), day, true).page(null, PASSED);
    assertThat(lines(takings))
        .containsExactly("2027-01-08 cash at 1: +0 -8", "2027-01-08 owed at 1: +0 --8");
    assertThat(new RevenueScan(log.state(), day, true).page(takings.place(), PASSED).lines())
        .isEmpty();
    assertThat(page(day, null).lines()).isEmpty();
  }
}
