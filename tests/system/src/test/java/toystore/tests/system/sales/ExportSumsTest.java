package toystore.tests.system.sales;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.ClockShim;
import toystore.tests.system.PastEvents;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.pages.OfficeSuite;
import toystore.tests.system.pages.TestBrowser;

/**
 * Adds up each export as an accountant would, over four days with every kind of sale and refund.
 */
@EnabledIf(
    value = "toystore.lab.faults.PreloadedLibrary#isSupported",
    disabledReason = "needs Linux with gcc")
@LongSuite.Browsers
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExportSumsTest {
  private static final List<String> NODES =
      List.of("catalog", "order-1", "order-2", "order-3", "frontend");
  private static final List<String> MONEY = List.of("revenue", "refunded", "net");
  private static final List<String> ALL =
      List.of("sold", "cancelled", "revenue", "refunded", "net");

  private static LocalDate firstDay;
  private static ClockShim clocks;
  @AutoClose private static TestStore store;

  @BeforeAll
  static void sell(@TempDir Path directory) throws Exception {
    firstDay = LocalDate.now(ZoneOffset.UTC).plusDays(1);
    clocks = ClockShim.forNodes(directory, NODES);
    store =
        TestStore.startWithEnvironment(clocks.environment(), "currency: JPY\nzone: Asia/Tokyo\n");
    at(
        0,
        10,
        """
        pool add Fri --quantity=50 --starts-at=2099-01-09T19:00Z --group=Hamlet
        pool add Sat --quantity=50 --starts-at=2099-01-10T19:00Z --group=Hamlet
        product add Child --price=1000 --quantity=50 --uses=Fri
        product add Adult --price=2000 --quantity=50 --uses=Fri
        product add Late --price=2000 --quantity=50 --uses=Sat
        product add Pass --price=3001 --quantity=50 --uses=Fri+Sat
        product add Tux --price=999 --quantity=50
        buy Tux 5
        checkout create Child 4 Pass 2 --confirm --paid-by=cash
        checkout create Adult 3 Pass 1 --confirm --customer==a;b,"c
        checkout create Late 2 --confirm --paid-by=card
        checkout create Late 1
        """);
    // In Tokyo, the next day has begun.
    at(
        0,
        20,
        """
        order cancel 0 1 --restock
        order cancel 1 0 --amount=401 --paid-by=card
        order cancel 3 1 --restock --amount=1500
        order exchange 1 Adult 1 --units=1 --paid-by=card
        order exchange 3 Late 1 --units=1
        """);
    at(1, 20, "pool call-off Fri --fair-share --yes");
    for (int order : List.of(0, 5)) {
      String body = "{\"quantity\":1,\"restock\":false,\"pay_back\":false}";
      assertThat(
              store
                  .post("/orders/" + order + "/cancellations", body, "Idempotency-Key", "k" + order)
                  .status())
          .isEqualTo(200);
    }
    at(
        2,
        10,
        """
        order payout 1 --paid-by=cash
        product price Tux 700
        checkout create Tux 2 Late 1 --confirm --paid-by=card
        product retire Tux
        """);
    at(
        3,
        10,
        """
        order payout 6 --paid-by=card
        order cancel 8 1 --restock --paid-by=cash
        order cancel 0 0 --amount=1
        """);
  }

  /** Runs commands at an hour of UTC. */
  private static void at(int day, int hour, String commands) {
    Instant time = firstDay.plusDays(day).atTime(hour, 0).toInstant(ZoneOffset.UTC);
    NODES.forEach(node -> clocks.set(node, Duration.between(Instant.now(), time)));
    commands.lines().forEach(command -> run(command).succeeded());
  }

  private static ToyctlProcess.Outcome run(String command) {
    return store.toyctl().run(command.split(" ", -1));
  }

  private static List<Map<String, String>> file(String command) throws IOException {
    return rows(run(command).succeeded().out());
  }

  private static List<Map<String, String>> rows(String csv) throws IOException {
    char separator = csv.lines().findFirst().orElseThrow().contains(";") ? ';' : ',';
    return new CsvMapper()
        .readerForMapOf(String.class)
        .with(CsvSchema.emptySchema().withHeader().withColumnSeparator(separator))
        .<Map<String, String>>readValues(csv.replace("\ufeff", ""))
        .readAll();
  }

  /** The sums that are not 0, for each group of rows with equal keys and each column's index. */
  private static Map<String, BigDecimal> sums(
      List<Map<String, String>> rows, List<String> columns, String... keys) {
    Map<String, BigDecimal> sums = new TreeMap<>();
    for (Map<String, String> row : rows) {
      for (String column : columns) {
        sums.merge(
            Stream.of(keys).map(row::get).toList() + " " + columns.indexOf(column),
            new BigDecimal(requireNonNull(row.get(column), column).replace(',', '.')),
            BigDecimal::add);
      }
    }
    sums.values().removeIf(sum -> sum.signum() == 0);
    assertThat(sums).isNotEmpty();
    return sums;
  }

  private static List<Map<String, String>> where(
      List<Map<String, String>> rows, String column, String value) {
    return rows.stream().filter(row -> value.equals(row.get(column))).toList();
  }

  @ParameterizedTest
  @DisplayName("The bookings add up to the report and to the takings of each day, in any zone")
  @CsvSource({"UTC,csv", "Asia/Tokyo,semicolon"})
  void bookings(String zone, String form) throws IOException {
    String options = " --zone=" + zone + " -o " + form;
    var bookings = file("report --bookings" + options);

    assertThat(bookings)
        .map(row -> row.get("paid_by"))
        .containsOnly("", "cash", "card", "counter", "owed");
    assertThat(where(bookings, "kind", "payout")).hasSize(4);
    assertThat(sums(bookings, ALL, "day", "name"))
        .isEqualTo(sums(file("report" + options), ALL, "day", "name"));
    for (LocalDate day : firstDay.datesUntil(firstDay.plusDays(4)).toList()) {
      var ofDay = file("report --bookings --from=" + day + " --to=" + day + options);
      assertThat(ofDay).isEqualTo(where(bookings, "day", day.toString()));
      assertThat(sums(ofDay, MONEY, "paid_by"))
          .isEqualTo(sums(file("takings --day=" + day + options), MONEY, "paid_by"));
    }
    assertThat(run("report --bookings --to=2001-01-01" + options).succeeded().out())
        .hasLineCount(1);
  }

  @Test
  @DisplayName("The exports of orders add up to the report by product, and say how each was paid")
  void orders() throws IOException {
    var report = file("report --by=product -o csv");
    var orders = file("order export");
    List<String> columns = List.of("quantity", "cancelled", "revenue", "refunded", "net");

    assertThat(sums(orders, columns, "name"))
        .isEqualTo(sums(report, ALL, "name"))
        .isEqualTo(sums(file("order export -o semicolon"), columns, "name"));
    assertThat(orders)
        .map(row -> row.get("paid_by") + "/" + row.get("exchange_of"))
        .containsExactly(
            "/", "cash/", "cash/", "/", "/", "card/", "card/1", "/3", "card/", "card/");
    assertThat(file("order export --after=1")).isEqualTo(orders.subList(2, orders.size()));
  }

  @Test
  @DisplayName("The files of the box office have the sums of the bookings in the seller's zone")
  void boxOffice() throws IOException {
    var bookings = file("report --bookings --zone=Asia/Tokyo");
    Map<String, String> onScreen =
        Map.of(
            "Child", "Hamlet · Sat 10 Jan 2099, 04:00 · Child",
            "Adult", "Hamlet · Sat 10 Jan 2099, 04:00 · Adult",
            "Late", "Hamlet · Sun 11 Jan 2099, 04:00 · Late",
            "Pass", "Hamlet · 2 evenings from Sat 10 Jan 2099, 04:00 · Pass");
    bookings.forEach(
        row -> row.computeIfPresent("name", (_, name) -> onScreen.getOrDefault(name, name)));
    try (TestBrowser browser = TestBrowser.launch()) {
      assertThat(sums(saved(browser, "report?by=day"), ALL, "day", "name"))
          .isEqualTo(sums(bookings, ALL, "day", "name"));
      assertThat(sums(saved(browser, "report?by=product"), ALL, "name"))
          .isEqualTo(sums(bookings, ALL, "name"));
      assertThat(sums(saved(browser, "report?by=show"), ALL)).isEqualTo(sums(bookings, ALL));
      var left =
          bookings.stream()
              .map(
                  row -> Integer.parseInt(row.get("sold")) - Integer.parseInt(row.get("cancelled")))
              .reduce(0, Integer::sum);
      assertThat(sums(saved(browser, "door?all=orders"), List.of("units")))
          .containsValue(BigDecimal.valueOf(left));
      List<String> columns = List.of("cancelled", "refunded");
      List<Map<String, String>> calledOff = saved(browser, "call-off?pool=Fri");
      List<Map<String, String>> paidOut =
          calledOff.stream().filter(row -> !"".equals(row.get("paid_out"))).toList();
      assertThat(paidOut)
          .map(row -> row.get("order") + " " + row.get("paid_by"))
          .containsExactly("1 cash", "6 card");
      paidOut.forEach(row -> row.put("paid_by", "owed"));
      assertThat(sums(calledOff, columns, "day", "order", "paid_by"))
          .isEqualTo(
              sums(where(bookings, "called_off", "Fri"), columns, "day", "order", "paid_by"));
    }
  }

  private static List<Map<String, String>> saved(TestBrowser browser, String view)
      throws IOException {
    try (Page page = browser.open(store.frontEnd() + "/office#/" + view, TestBrowser.View.LIGHT)) {
      return rows(OfficeSuite.csv(page));
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  @DisplayName("After an archive, the bookings of the later days are whole")
  void archived() throws IOException {
    var kept = file("order export --after=7");
    String options = " -o csv --zone=UTC --from=" + firstDay.plusDays(1);
    var bookings = file("report --bookings" + options);
    PastEvents.archive(store.toyctl()::run, "--keep=2");

    assertThat(file("order export")).isEqualTo(kept);
    assertThat(run("report --bookings").err()).contains("archived", "report --bookings --");
    // The first of these days has refunds from before the oldest order that is kept.
    // The archive has needed a further payout.
    var later = file("report --bookings" + options);
    assertThat(later.subList(0, later.size() - 2)).isEqualTo(bookings);
    assertThat(sums(later, ALL, "day", "name"))
        .isEqualTo(sums(file("report" + options), ALL, "day", "name"));
  }
}
