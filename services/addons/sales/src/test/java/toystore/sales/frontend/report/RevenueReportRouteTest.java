package toystore.sales.frontend.report;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.status;

import java.math.BigDecimal;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.leader.OrderReader;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.message.NodeReply;
import toystore.internal.message.RevenuePage;
import toystore.node.http.NodeRoutes;
import toystore.protocol.api.Price;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.runtime.call.NodeCaller;
import toystore.sales.message.SalesCalls;
import toystore.tests.support.random.Seeds;

/** The report over a real connection. The test plays the replicas, which have one line a page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevenueReportRouteTest {
  private static final long DAY = LocalDate.of(2027, 1, 8).toEpochDay();

  private final List<RevenuePage.Line> history = new CopyOnWriteArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private volatile NodeCaller replicas = (url, _, _) -> page(url);
  private volatile RevenueReports reports = reports(Duration.ofMinutes(1));

  @AutoClose
  private final FrontendFixtures.Server server =
      new FrontendFixtures.Server(
          new NodeRoutes()
              .get(
                  "/report",
                  (request, response) ->
                      new RevenueReportRoute(reports, "Europe/Lisbon").sales(request, response))
              .get(
                  "/days",
                  (request, response) ->
                      new RevenueReportRoute(reports, "Europe/Lisbon").days(request, response)));

  private RevenueReports reports(Duration limit) {
    NodeCaller caller =
        (url, body, time) -> {
          asked.add(url);
          return replicas.call(url, body, time);
        };
    return new RevenueReports(
        SalesCalls.SALES,
        new OrderReader(caller, FrontendFixtures::patient, _ -> false, () -> "order-3"),
        limit);
  }

  private CompletableFuture<NodeReply> page(String url) {
    int after = url.contains("after=") ? Integer.parseInt(url.replaceAll(".*after=", "")) : -1;
    boolean begins = after < 0 || after > history.size();
    int from = begins ? 0 : after;
    int end = Math.min(from + 1, history.size());
    return message(
        new RevenuePage(begins, history.subList(from, end), "" + end, end == history.size(), null));
  }

  @BeforeEach
  void reset() {
    history.clear();
    asked.clear();
    replicas = (url, _, _) -> page(url);
    reports = reports(Duration.ofMinutes(1));
  }

  private void happens(long day, String name, long cents, long sold, long cancelled) {
    history.add(new RevenuePage.Line(day, name, cents, sold, cancelled));
  }

  private List<String> values(String field) throws Exception {
    return Json.tree(server.get("/report").body().getBytes(StandardCharsets.UTF_8))
        .findValuesAsString(field);
  }

  @Test
  @DisplayName("The days are those of the store, unless the request names a zone")
  void storesZone() throws Exception {
    var _ = server.get("/days");
    assertThat(asked).last().asString().contains("Lisbon");
    var _ = server.get("/days?zone=UTC");
    assertThat(asked).last().asString().contains("zone=UTC");
  }

  @Test
  @DisplayName("Rows add up all prices, come by day and code points, and have no day by product")
  void rows() throws Exception {
    assertThat(server.get("/report?by=product").body()).isEqualTo("{\"data\":[]}");
    happens(DAY + 1, "Tux", 1_050, 0, 2);
    happens(DAY, "Tux", 1_050, 2, 0);
    happens(DAY, "Tux", 1, 3, 1);

    assertThat(server.get("/report").body().replace('"', '\''))
        .isEqualTo(
            "{'data':[{'day':'2027-01-08','name':'Tux','sold':5,'cancelled':1,'revenue':21.03,'refunded':0.01,'net':21.02},"
                + "{'day':'2027-01-09','name':'Tux','sold':0,'cancelled':2,'revenue':0.00,'refunded':21.00,'net':-21.00}]}");
    assertThat(server.get("/report?by=product").body())
        .startsWith("{\"data\":[{\"name\":")
        .doesNotContain("day");
    List.of("\ud83d\udc27", "\uff21", "Tu", "a").forEach(name -> happens(DAY, name, 1, 1, 0));
    assertThat(values("name")).containsExactly("Tu", "Tux", "a", "\uff21", "\ud83d\udc27", "Tux");
  }

  @Test
  @DisplayName(
      "The sums of days and the rows of some products need no further pass over the orders")
  void partsOfAReport() throws Exception {
    happens(DAY + 1, "Tux", 1_050, 0, 2);
    happens(DAY, "Tux", 1_050, 2, 0);
    happens(DAY, "a,\u00e4", 1, 3, 1);
    happens(DAY, "Fox", 100, 1, 0);

    assertThat(server.get("/days").body().replace('"', '\''))
        .isEqualTo(
            "{'data':[{'day':'2027-01-08','sold':6,'cancelled':1,'revenue':22.03,'refunded':0.01,'net':22.02},"
                + "{'day':'2027-01-09','sold':0,'cancelled':2,'revenue':0.00,'refunded':21.00,'net':-21.00}]}");
    asked.clear();
    HttpResponse<String> some =
        server.get("/report?by=product&product=a,a%CC%88&product=Tux&product=Tux&product=Yak");
    assertThat(Json.mapper().readTree(some.body()).findValuesAsString("name"))
        .containsExactly("Tux", "a,\u00e4");
    assertThat(asked).singleElement().asString().endsWith("after=4");
    String tag = some.headers().firstValue("ETag").orElseThrow();
    assertThat(List.of("/days", "/report?by=product", "/report?by=product&product=Tux"))
        .allSatisfy(other ->
            assertThat(server.get(other, "If-None-Match", tag).statusCode()).isEqualTo(200));
    assertThat(
            Json.mapper()
                .readTree(server.get("/report?product=Tux").body())
                .findValuesAsString("day"))
        .containsExactly("2027-01-08", "2027-01-09");
    assertThat(List.of("/report?product=", "/report?product", "/days?by=day", "/days?product=Tux"))
        .allSatisfy(bad -> assertThat(server.get(bad).statusCode()).as(bad).isEqualTo(400));
    history.removeLast();
    assertThat(server.get("/days").body()).as("after a restore").contains("\"sold\":5,");
  }

  @Test
  @DisplayName("Money stays exact far beyond the range of a long")
  void largeSums() {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    RevenueSum sum = new RevenueSum(0, "Tux");
    BigDecimal revenue = BigDecimal.ZERO;
    BigDecimal refunded = BigDecimal.ZERO;
    for (int i = 0; i < 400; i++) {
      var line =
          new RevenuePage.Line(
              0,
              "Tux",
              random.nextLong(Price.MAX_CENTS + 1),
              random.nextLong(2L << (i / 10)),
              random.nextLong(2L << (i / 10)));
      sum.add(line);
      BigDecimal price = BigDecimal.valueOf(line.unitPriceCents(), 2);
      revenue = revenue.add(price.multiply(BigDecimal.valueOf(line.sold())));
      refunded = refunded.add(price.multiply(BigDecimal.valueOf(line.cancelled())));
      assertThat(sum.copy().row(SalesQuery.By.PRODUCT))
          .as("seed %d", seed)
          .returns(revenue, SalesRow::revenue)
          .returns(refunded, SalesRow::refunded)
          .returns(revenue.subtract(refunded), SalesRow::net);
    }
    assertThat(revenue.unscaledValue().bitLength()).isGreaterThan(Long.SIZE);
  }

  @Test
  @DisplayName(
      "A repetition reads only what is new, and everything after a restore or many other reports")
  void repetitions() throws Exception {
    Stream.of(1, 10, 100).forEach(units -> happens(DAY, "Tux", 1, units, 0));
    String tag = server.get("/report").headers().firstValue("ETag").orElseThrow();
    assertThat(server.get("/report", "If-None-Match", tag).statusCode()).isEqualTo(304);
    happens(DAY, "Tux", 1, 1_000, 0);
    asked.clear();

    assertThat(server.get("/report", "If-None-Match", tag).body()).contains(":1111,");
    assertThat(asked).singleElement().asString().endsWith("after=3");
    history.removeFirst();
    assertThat(values("sold")).containsExactly("1110");
    for (int i = 0; i < RevenueReports.MAX_KEPT; i++) {
      reports.read(
          new SalesQuery(SalesQuery.By.DAY, LocalDate.ofEpochDay(i), null, ZoneId.of("UTC")),
          RevenueTotals::size);
    }
    asked.clear();
    assertThat(values("sold")).containsExactly("1110");
    assertThat(asked.getFirst()).doesNotContain("after=");
  }

  @Test
  @DisplayName("A report that runs out of time says so, and repetitions finish it")
  void outlastsItsDeadline() throws Exception {
    Stream.of(1, 10).forEach(units -> happens(DAY, "Tux", 1, units, 0));
    reports = reports(Duration.ofMillis(50));
    replicas = (url, _, _) -> url.endsWith("after=1") ? new CompletableFuture<>() : page(url);
    // After a stall, the deadline can pass before the first page, which the next zone then needs.
    Iterator<String> zones =
        ZoneId.getAvailableZoneIds().stream().filter(zone -> zone.startsWith("A")).iterator();
    AtomicReference<String> path = new AtomicReference<>();
    await()
        .pollDelay(Duration.ZERO)
        .until(() ->
            server
                .get(path.updateAndGet(_ -> "/report?zone=" + zones.next()))
                .body()
                .contains("not ready yet"));
    replicas = (url, _, _) -> url.endsWith("after=1") ? page(url) : status(500);

    await()
        .pollDelay(Duration.ZERO)
        .until(() -> server.get(requireNonNull(path.get())).body().contains(":11,"));
  }

  @Test
  @DisplayName("A long report has its length, which HTTP/1.0 needs, also in the answer to HEAD")
  void longReport() throws Exception {
    var lines =
        IntStream.range(0, 2_500)
            .mapToObj(i -> new RevenuePage.Line(DAY, "\u00e4" + i, 1, 1, 0))
            .toList();
    replicas = (_, _, _) -> message(new RevenuePage(true, lines, "0", true, null));
    HttpResponse<String> whole = server.get("/report");
    byte[] body = whole.body().getBytes(StandardCharsets.UTF_8);

    assertThat(Json.tree(body).get("data")).hasSameSizeAs(lines);
    assertThat(List.of(whole, server.send(HttpRequest.newBuilder(server.url("/report")).HEAD())))
        .allMatch(
            answer -> answer.headers().firstValueAsLong("Content-Length").orElse(0) == body.length);
  }

  @Test
  @DisplayName("A report that is kept passes a new one, and new ones take turns")
  void turns() throws Exception {
    happens(DAY, "Tux", 1, 1, 0);
    assertThat(values("sold")).containsExactly("1");
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    replicas = (url, _, _) -> url.contains("Lisbon") || released.join() ? page(url) : status(500);
    asked.clear();
    List<Future<HttpResponse<String>>> others = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (String zone : List.of("Asia/Tokyo", "Asia/Seoul", "Asia/Dubai")) {
          others.add(clients.submit(() -> server.get("/report?zone=" + zone)));
        }
        await().pollDelay(Duration.ZERO).until(() -> !asked.isEmpty());
        assertThat(values("sold")).containsExactly("1");
        assertThat(asked).filteredOn(url -> url.contains("Asia")).hasSize(1);
      } finally {
        released.complete(true);
      }
    }
    assertThat(others).allMatch(other -> other.resultNow().statusCode() == 200);
  }

  @Test
  @DisplayName(
      "Archived days get 410 with the first day in both formats, and a misspelt parameter 400")
  void errors() throws Exception {
    replicas = (_, _, _) -> message(new RevenuePage(false, List.of(), "", true, "2027-01-09"));
    HttpResponse<String> gone = server.get("/report");
    JsonNode problem =
        Json.mapper().readTree(server.get("/report", "Accept", "application/problem+json").body());

    assertThat(gone.statusCode()).isEqualTo(410);
    assertThat(gone.body())
        .contains("that can be had is 2027-01-09")
        .endsWith(",\"first_day\":\"2027-01-09\"}}");
    assertThat(List.of(problem.at("/first_day"), problem.at("/error/first_day")))
        .allMatch(day -> day.asString().equals("2027-01-09"));
    assertThat(server.get("/report?form=2027-01-09").body())
        .contains("400", "\"suggestion\":\"from\"");
  }

  @Test
  @DisplayName("Too many rows are never kept, and the error names the last day that fits")
  void tooManyRows() {
    RevenueTotals totals = new RevenueTotals(SalesQuery.By.DAY, 3);
    for (String row : List.of("9a", "9b", "7a", "7b", "2a", "1a", "2b", "8a", "2a")) {
      var line = new RevenuePage.Line(row.charAt(0) - '0', row.substring(1), 1, 1, 0);
      totals.add(new RevenuePage(false, List.of(line), row, false, null));
      assertThat(totals.size()).isLessThanOrEqualTo(3);
    }

    assertThatThrownBy(() -> totals.sortedRows(Set.of()))
        .hasMessageContaining("more than 3 rows; ask for the days up to 1970-01-07")
        .isInstanceOfSatisfying(
            ApiException.class,
            e -> assertThat(e.fields()).isEqualTo(Map.of("last_day", "1970-01-07")));
    totals.add(new RevenuePage(true, List.of(), "", true, null));
    assertThat(totals.sortedRows(Set.of())).isEmpty();
  }
}
