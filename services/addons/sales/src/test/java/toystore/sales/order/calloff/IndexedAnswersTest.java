package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.order.log.report.TableSums.BLOCK_ROWS;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.Database;
import toystore.internal.id.Uuids;
import toystore.internal.message.Found;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.time.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestBackup;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Booking;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.SalesQuery;
import toystore.sales.order.report.BookingScan;
import toystore.sales.order.report.StoreTakings;
import toystore.sales.order.scan.OrderSearch;
import toystore.tests.support.random.Seeds;

/** The answers that the index of blocks gives, and the rows that H2 returns for them. */
@Tag("slow")
class IndexedAnswersTest {
  private static final ZoneId ZONE = ZoneId.of("Asia/Kathmandu");
  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final Deadline NEVER = Deadline.in(Duration.ofDays(1));

  private final Path directory;
  @AutoClose private final PlayedSeason season;
  private final long nowMs = System.currentTimeMillis();

  IndexedAnswersTest(@TempDir Path directory) {
    this.directory = directory;
    season = new PlayedSeason(directory);
    season.uses.putAll(Map.of("Child", List.of("Sat"), "Other", List.of("Sun")));
  }

  private LocalDate day(int daysAgo) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(nowMs - daysAgo * DAY_MS), ZONE);
  }

  private SalesQuery days(int first, int last) {
    return new SalesQuery(SalesQuery.By.DAY, day(first), day(last), ZONE);
  }

  private void buy(String product, int count, int daysAgo) {
    Supplier<OrderLogCommand.Entry> one =
        () ->
            new OrderLogCommand.Entry(
                Uuids.fresh(), Uuids.fresh(), product, 2, 7, 1, season.nowMs());
    var entries = Stream.generate(one).limit(count).toList();
    season.submit(new OrderLogCommand.Place(season.nowMs(), nowMs - daysAgo * DAY_MS, entries));
  }

  private void sell(String product, int count, int daysAgo, @Nullable String label) {
    List<CheckoutStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      var lines = List.of(new Basket.Line(product, 3));
      var create =
          new CheckoutRequest.Create(
              Uuids.fresh(), lines, null, null, 600, null, true, false, label);
      steps.add(new CheckoutStep(create, season.hold(product, 3, 1_000), null));
    }
    season.submit(
        new OrderLogCommand.Sell(season.nowMs(), nowMs - daysAgo * DAY_MS, steps, List.of()));
  }

  private void payOut(long order) throws Exception {
    var payouts = new Payouts(season.log.state(), season.log.proposer(), PlayedSeason.TIMEOUT);
    if (payouts.account(order).owed().signum() > 0) {
      var _ = payouts.pay(new PayoutMessage(Uuids.fresh(), order, "card", null, null));
    }
  }

  /** The clock goes back as often as forward. */
  private void play(Random random, int steps) throws Exception {
    List<@Nullable String> labels = Arrays.asList(null, "cash", "free");
    List<Long> tickets = new ArrayList<>();
    for (int i = 0; i < steps; i++) {
      String product = List.of("Adult", "Pass", "Child").get(random.nextInt(3));
      String label = labels.get(random.nextInt(3));
      long order = tickets.isEmpty() ? -1 : tickets.get(random.nextInt(tickets.size()));
      switch (order < 0 ? 0 : random.nextInt(11)) {
        case 0, 1 -> {
          tickets.add(season.log.state().head().orders());
          sell(product, 1, random.nextInt(3), label);
        }
        case 2 -> sell("Other", random.nextInt(400), 1 + i * 3 / steps, label);
        case 3 -> buy("Tux", random.nextInt(1, 400), 1 + i * 3 / steps);
        case 4 -> buy(product, 1, random.nextInt(3));
        case 5 -> season.reserve(product, 1, 5, null);
        case 6 -> season.cancel(order, 1, RefundDetails.DEFAULT);
        case 7 -> season.cancel(order, 0, new RefundDetails(null, false, 5L, false, null));
        case 8 ->
            season.exchange(
                order, List.of(3), List.of(new CheckoutRow.Line(product, 1, 1_500, 1)), "cash");
        case 9 -> payOut(order);
        default -> season.uses.put("Child", List.of(random.nextBoolean() ? "Fri" : "Sat"));
      }
    }
  }

  @Test
  @DisplayName(
      "The answers equal a plain scan, also after a start, damage, a catch-up, a restore and archiving")
  void equalPlainScan() throws Exception {
    Random random = Seeds.random();
    buy("Pass", 3, 9);
    buy("Tux", 1, 5);
    sell("Pass", 1, 5, "cash");
    season.cancel(4, 1, RefundDetails.DEFAULT);
    while (season.journal().count() < BLOCK_ROWS
        || season.log.state().head().orders() < BLOCK_ROWS) {
      play(random, 100);
    }
    season.callOff("Sat Pass=100 cancel");
    play(random, 30);
    InstantLog log = season.log;
    Map<String, Object> expected = plainScan(log.state());
    assertThat(answers(log.state())).as("with unwritten rows").isEqualTo(expected);

    log.restart();
    log.execute("DELETE FROM orders_index; UPDATE journal_index SET block = X'00000000'");
    assertThat(answers(log.state())).as("without an index").isEqualTo(expected);
    Map<String, String> surveys = surveys(log.state());
    fill(log.state());
    assertThat(answers(log.state())).as("filled").isEqualTo(expected);
    assertThat(surveys(log.state())).isEqualTo(surveys);

    assertThat(log.state().index().fillNext()).as("all blocks are there").isFalse();
    log.execute("DELETE FROM orders_index");
    assertThat(answers(log.state())).as("damaged while it runs").isEqualTo(expected);
    assertThat(log.state().index().fillNext()).as("the lost block is built again").isTrue();

    try (InstantLog healed = new InstantLog(Files.createDirectory(directory.resolve("healed")))) {
      healed.catchUp(log, 1_000, Integer.MAX_VALUE);
      assertThat(answers(healed.state())).as("caught up").isEqualTo(expected);
      assertThat(surveys(healed.state())).isEqualTo(surveys);
    }
    try (InstantLog restored =
        new InstantLog(Files.createDirectory(directory.resolve("restored")))) {
      restored.restore(backUp(log.state()));
      fill(restored.state());
      assertThat(answers(restored.state())).as("restored").isEqualTo(expected);
    }

    play(random, 30);
    season.archive(3);
    assertThat(answers(log.state())).as("continued and archived").isEqualTo(plainScan(log.state()));
  }

  @Test
  @DisplayName(
      "A small answer reads two rows for each further block at most, also in a file that had no index")
  void rowsDoNotGrow() throws Exception {
    sell("Other", BLOCK_ROWS - 100, 3, "cash");
    for (int i = 0; i < 10; i++) {
      sell("Adult", 1, 0, "cash");
      season.cancel(season.log.state().head().orders() - 1, 1, RefundDetails.DEFAULT);
    }
    sell("Other", 700, 3, "cash");
    Map<String, Long> before = rowsOfSmallAnswers();
    assertThat(before.get("takings")).isBetween(1L, 20L);
    assertThat(before.get("call-off")).isBetween(20L, 60L);

    long blocks = blocks();
    sell("Other", BLOCK_ROWS, 3, null);
    long more = 2 * (blocks() - blocks);
    Map<String, Long> after = rowsOfSmallAnswers();
    after.forEach((name, rows) ->
        assertThat(rows).as(name).isLessThanOrEqualTo(before.getOrDefault(name, 0L) + more));

    season.log.execute("DELETE FROM orders_index; DELETE FROM journal_index");
    season.log.restart();
    assertThat(rows(() -> StoreTakings.net(season.log.state()))).isGreaterThan(2 * BLOCK_ROWS);
    fill(season.log.state());
    assertThat(rowsOfSmallAnswers()).isEqualTo(after);
  }

  /** A list of orders has more pages on a busy machine, so it only gets a limit. */
  private Map<String, Long> rowsOfSmallAnswers() {
    OrderLog log = season.log.state();
    log.persist().join();
    assertThat(rows(() -> search(log, null, "Fri", false))).isBetween(10L, 200L);
    assertThat(rows(() -> search(log, "Adult", null, false))).isBetween(10L, 200L);
    assertThat(rows(() -> search(log, null, null, true))).isBetween(10L, 200L);
    return Map.of(
        "call-off", rows(() -> survey(log, "Fri", Set.of("Adult"))),
        "takings", rows(() -> StoreTakings.net(log)),
        "bookings", rows(() -> bookings(log, days(0, 0))));
  }

  private long blocks() {
    OrderLog.Counts counts = season.log.state().counts();
    return counts.orders() / BLOCK_ROWS + counts.records() / BLOCK_ROWS;
  }

  private long rows(Supplier<Object> read) {
    season.log.execute("SET QUERY_STATISTICS FALSE; SET QUERY_STATISTICS TRUE");
    var _ = read.get();
    String sql =
        "SELECT SUM(cumulative_row_count) FROM information_schema.query_statistics"
            + " WHERE sql_statement LIKE 'SELECT%'";
    return season.log.database().read(connection -> Database.queryNumber(connection, sql));
  }

  private static void fill(OrderLog log) {
    for (int blocks = 0; log.index().fillNext(); blocks++) {
      assertThat(blocks).isLessThan(100);
    }
  }

  private Path backUp(OrderLog log) throws IOException {
    Path backup = Files.createDirectory(directory.resolve("backup"));
    TestBackup.write(
        backup,
        log.lookup().after(-1, Integer.MAX_VALUE),
        log.head().orders(),
        log.head().hash(),
        log.applied().index(),
        TestBackup.journal(backup, log.journal().between(0, log.journal().count()).toList()));
    return backup;
  }

  private Map<String, Object> answers(OrderLog log) {
    Map<String, Object> answers = new TreeMap<>();
    answers.put("Fri", search(log, null, "Fri", false));
    answers.put("Pass", search(log, "Pass", null, false));
    answers.put("owed", search(log, null, null, true));
    answers.put("owed for Sat", search(log, null, "Sat", true));
    for (SalesQuery days : List.of(days(0, 0), days(3, 2))) {
      answers.put("takings " + days, StoreTakings.net(log, days));
      answers.put("bookings " + days, bookings(log, days));
    }
    return answers;
  }

  /** Each order with its label, its exchanged order, and its refunded cents. */
  private static List<String> search(
      OrderLog log, @Nullable String product, @Nullable String pool, boolean owed) {
    OrderSearch search = new OrderSearch(log, product, pool, owed);
    return pages(
            after ->
                search.page(after == null ? log.archived() - 1 : Long.parseLong(after), 20, _ -> 0),
            Order.class)
        .map(o -> text(o.number(), o.paidBy(), o.exchangeOf(), cents(requireNonNull(o.refunded()))))
        .toList();
  }

  private static List<String> bookings(OrderLog log, SalesQuery days) {
    return pages(after -> new BookingScan(log, days, after).page(NEVER), Booking.class)
        .map(b -> text(b.kind(), b.order(), b.name(), b.paidBy(), cents(b.net())))
        .toList();
  }

  private static <T> Stream<T> pages(
      Function<@Nullable String, Found<? extends List<?>>> read, Class<T> type) {
    List<Object> all = new ArrayList<>();
    String after = null;
    do {
      var page = read.apply(after);
      all.addAll(page.data());
      after = page.next();
    } while (after != null);
    return all.stream().map(type::cast);
  }

  private static Map<String, String> surveys(OrderLog log) {
    return Map.of(
        "Fri",
        survey(log, "Fri", Set.of("Adult")),
        "Sat",
        survey(log, "Sat", Set.of("Child", "Pass")));
  }

  private static String survey(OrderLog log, String pool, Set<String> users) {
    PoolSurvey survey = new PoolSurvey(log, pool, 5, users);
    assertThat(survey.advance(NEVER)).isTrue();
    Map<String, String> products = new TreeMap<>();
    survey.products.forEach(
        (name, found) -> products.put(name, text(found.refunded, found.outside, found.pools)));
    return text(
        survey.open, survey.archived, survey.outside, survey.reserved, survey.released, products);
  }

  private static long cents(BigDecimal amount) {
    return amount.movePointRight(2).longValueExact();
  }

  private static String text(@Nullable Object... parts) {
    return Arrays.toString(parts);
  }

  private record Moved(
      long timeMs, String kind, long order, String name, @Nullable String label, long net) {}

  /** The same answers from every row. */
  private Map<String, Object> plainScan(OrderLog log) {
    List<LoggedOrder> orders = log.lookup().after(-1, Integer.MAX_VALUE);
    Map<Long, CheckoutRow> checkouts = new HashMap<>();
    Map<Long, Long> refunded = new HashMap<>();
    Map<Long, List<Moved>> beforeOrder = new HashMap<>();
    Set<Long> owed = new HashSet<>();
    for (JournalRecord record : log.journal().between(0, log.journal().count()).toList()) {
      List<Moved> moved = beforeOrder.computeIfAbsent(record.orders(), _ -> new ArrayList<>());
      long timeMs = record.stamp().wallMs();
      if (record.entry() instanceof CheckoutEntry change) {
        LongStream.range(record.orders(), record.ordersAfter())
            .forEach(n -> checkouts.put(n, change.checkout()));
      } else if (record.entry() instanceof OrderCancelled) {
        Refund made = new FullOrders(log.journal()).refund(record, null);
        long order = made.orderNumber();
        moved.add(
            new Moved(
                timeMs,
                "refund",
                order,
                made.name(),
                made.payBack() ? null : made.countsUnder(),
                -cents(made.amount())));
        refunded.merge(order, cents(made.amount()), Long::sum);
        if (PaidBy.OWED.equals(made.paidBy()) && made.amount().signum() > 0) {
          owed.add(order);
        }
      } else if (record.entry() instanceof PaidOut paid) {
        String name = orders.get((int) (paid.order() - log.archived())).name();
        moved.add(new Moved(timeMs, "payout", paid.order(), name, PaidBy.OWED, paid.cents()));
        moved.add(new Moved(timeMs, "payout", paid.order(), name, paid.paidBy(), -paid.cents()));
        owed.remove(paid.order());
      }
    }
    Map<String, List<String>> lists = new HashMap<>();
    List<Moved> all = new ArrayList<>();
    for (LoggedOrder order : orders) {
      long number = order.number();
      CheckoutRow checkout = checkouts.get(number);
      String label = checkout == null ? null : checkout.paidBy();
      all.addAll(beforeOrder.getOrDefault(number, List.of()));
      all.add(
          new Moved(
              order.placedAtMs(),
              "sale",
              number,
              order.name(),
              label,
              order.unitPriceCents() * order.quantity()));
      List<String> names = new ArrayList<>(List.of(order.name()));
      if (checkout != null) {
        // Each basket has one line.
        checkout.shares().forEach(share -> names.add(share.name()));
      }
      if (owed.contains(number)) {
        names.addAll(names.contains("Sat") ? List.of("owed", "owed for Sat") : List.of("owed"));
      }
      String row =
          text(
              number,
              label,
              checkout == null ? null : checkout.exchangeOf(),
              refunded.getOrDefault(number, 0L));
      names.forEach(name -> lists.computeIfAbsent(name, _ -> new ArrayList<>()).add(row));
    }
    all.addAll(beforeOrder.getOrDefault(log.head().orders(), List.of()));

    Map<String, Object> answers = new TreeMap<>();
    Stream.of("Fri", "Pass", "owed", "owed for Sat")
        .forEach(name -> answers.put(name, requireNonNull(lists.get(name), name)));
    for (SalesQuery days : List.of(days(0, 0), days(3, 2))) {
      List<Moved> covered =
          all.stream()
              .filter(m -> days.covers(LocalDate.ofInstant(Instant.ofEpochMilli(m.timeMs()), ZONE)))
              .toList();
      Map<String, Long> net = new TreeMap<>();
      covered.forEach(m -> net.merge(requireNonNullElse(m.label(), ""), m.net(), Long::sum));
      net.values().removeIf(cents -> cents == 0);
      answers.put("takings " + days, net);
      answers.put(
          "bookings " + days,
          covered.stream()
              .map(m -> text(m.kind(), m.order(), m.name(), m.label(), m.net()))
              .toList());
    }
    return answers;
  }
}
