package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;
import toystore.tests.system.reference.GeneratedPage;
import toystore.tests.system.reference.MetricsReference;

/** Compares the metrics of a running store with docs/reference/metrics.md. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
public class MetricsTest {
  /** Without the values, whose digits depend on what earlier tests did in the store. */
  private static final int MAX_BYTES = 118_200;

  private static final String OPEN_METRICS = "application/openmetrics-text";

  private static String scrape(TestStore store, String nodeUrl) {
    return store.get(observe(nodeUrl) + "/metrics").body();
  }

  private static String observe(String nodeUrl) {
    URI uri = URI.create(nodeUrl);
    return "http://127.0.0.1:" + (uri.getPort() + TestStore.OBSERVE_OFFSET);
  }

  private static Map<String, String> nodes(TestStore store) {
    return Map.of(
        "frontend", store.frontEnd(), "order", store.orderReplica(3), "catalog", store.catalog());
  }

  @Test
  @DisplayName("The metrics of each kind of node are those in docs/reference/metrics.md")
  void metricsAreDocumented(TestStore store) throws IOException {
    assertDocumented(store);
  }

  /** Only a pool that exists has metrics. A new store refuses pools for a moment. */
  private static void addPool(TestStore store) {
    String change =
"""
{"user":"test","changes":[{"action":"add-pool","name":"Measured","quantity":7}]}\
""";
    await()
        .until(() ->
            store.post("/product-changes", change, "Idempotency-Key", "measured").status() == 200);
    await()
        .until(() ->
            sum(store, "toystore_pool_units{pool=\"Measured\",state=\"free\"}", store.catalog())
                == 7);
  }

  public static void assertDocumented(TestStore store) throws IOException {
    addPool(store);
    GeneratedPage.assertCurrent(
        "metrics",
        MetricsReference.of(
            scrape(store, store.frontEnd()),
            scrape(store, store.orderReplica(3)),
            scrape(store, store.catalog())));
  }

  @Test
  @DisplayName("The metrics of a front end are small, and requests for other names add no series")
  void numberOfSeriesIsBounded(TestStore store) {
    int before = series(scrape(store, store.frontEnd())).size();
    for (int i = 0; i < 20; i++) {
      assertThat(store.get(store.frontEnd() + "/products/unknown-" + i).status()).isEqualTo(404);
      assertThat(store.get(store.frontEnd() + "/unknown-" + i).status()).isEqualTo(404);
    }

    List<String> after = series(scrape(store, store.frontEnd()));

    assertThat(after.size()).isEqualTo(before);
    assertThat(String.join("\n", after).length()).isLessThan(MAX_BYTES);
  }

  /** A garbage collection with a new cause adds series at any time. */
  private static List<String> series(String exposition) {
    return exposition
        .lines()
        .filter(line -> !line.matches(".*jvm_gc_(pause|concurrent).*"))
        .map(line -> line.startsWith("#") ? line : line.replaceFirst(" \\S+$", ""))
        .toList();
  }

  @Test
  @DisplayName("Purchases, reads and batches are measured under their labels")
  void requestsAreMeasured(TestStore store) {
    store.buy("Tux", 1);
    store.get(store.frontEnd() + "/products/unknown");

    for (String series :
        List.of(
            "toystore_purchases_total{outcome=\"placed\"}",
            "toystore_purchase_seconds_count",
            "toystore_reads_seconds_count{kind=\"product\",outcome=\"not_found\"}",
            "toystore_batch_size_sum{hop=\"purchases\"}")) {
      await()
          .untilAsserted(() ->
              assertThat(scrape(store, store.frontEnd()))
                  .containsPattern(Pattern.quote(series) + " [1-9]"));
    }
  }

  @Test
  @DisplayName("A replica has the series that the usual dashboards of Micrometer and HikariCP read")
  void standardMetricsHaveTheirNames(TestStore store) {
    assertThat(scrape(store, store.catalog()))
        .contains(
            "\njvm_memory_used_bytes{area=\"heap\",id=",
            "\njvm_classes_loaded_classes ",
            "\nprocess_files_open_files ",
            "\nhikaricp_connections_active{");
  }

  @Test
  @DisplayName("A reservation, its end and a refusal are measured under their labels")
  void checkoutsAreMeasured(TestStore store) {
    String[] replicas =
        IntStream.rangeClosed(1, 3).mapToObj(store::orderReplica).toArray(String[]::new);
    String released = "toystore_checkouts_ended_total{kind=\"released\"}";
    String refused = "toystore_checkout_refusals_total{reason=\"released\"}";
    double releasedBefore = sum(store, released, replicas);
    double refusedBefore = sum(store, refused, store.frontEnd());

    TestStore.Answer reserved =
        store.post("/checkouts", "{\"lines\":[{\"name\":\"Tux\",\"quantity\":1}]}");
    String checkout = "/checkouts/" + reserved.json().at("/data/id").asString();
    await().until(() -> sum(store, "toystore_reservations_open", replicas) >= 3);
    await()
        .until(() ->
            sum(store, "toystore_stock{product=\"Tux\",state=\"reserved\"}", store.catalog()) >= 1);
    assertThat(store.post(checkout + "/release", "{}").status()).isEqualTo(200);
    assertThat(store.post(checkout + "/confirm", "{}").status()).isEqualTo(409);

    for (String series :
        List.of(
            "toystore_checkout_requests_total{outcome=\"ok\",step=\"create\"}",
            "toystore_checkout_requests_total{outcome=\"ok\",step=\"release\"}",
            "toystore_checkout_requests_total{outcome=\"refused\",step=\"confirm\"}",
            "toystore_checkout_seconds_count{step=\"confirm\"}")) {
      await(series).until(() -> sum(store, series, store.frontEnd()) >= 1);
    }
    await().until(() -> sum(store, released, replicas) == releasedBefore + 1);
    await()
        .untilAsserted(
            () -> assertThat(sum(store, refused, store.frontEnd())).isEqualTo(refusedBefore + 1));
  }

  @Test
  @DisplayName("Each scan counts under its outcome, and no series has a code")
  void scansAreMeasured(TestStore store) {
    String tickets = store.frontEnd() + "/orders/" + store.buy("Tux", 1) + "/tickets";
    String code = store.get(tickets).json().findPath("code").asString();
    String scan = "{'code':'" + code + "','at':'Tux'}";
    String timed = "toystore_door_seconds_count";
    double timedBefore = sum(store, timed, store.frontEnd());

    assertCounted(store, "wrong_place", scan.replace("Tux", "Fox"), code);
    assertCounted(store, "admitted", scan, code);
    assertCounted(store, "repeated", scan, code);
    assertCounted(store, "already_admitted", scan, "copy of " + code);
    assertCounted(store, "undone", scan.replace("}", ",'undo':true}"), "undo of " + code);
    assertCounted(store, "unknown", scan.replace(code, "none"), "none");
    assertCounted(store, "bad_request", "{}", "none");

    assertThat(sum(store, timed, store.frontEnd())).isEqualTo(timedBefore + 7);
    assertThat(store.get(store.frontEnd() + "/tickets/" + code).status()).isEqualTo(200);
    assertThat(nodes(store).values()).noneMatch(url -> scrape(store, url).contains(code));
  }

  private static void assertCounted(TestStore store, String outcome, String scan, String key) {
    String series = "toystore_door_scans_total{outcome=\"" + outcome + "\"}";
    double before = sum(store, series, store.frontEnd());
    store.post("/admissions", scan.replace('\'', '"'), "Idempotency-Key", key);
    await(series).until(() -> sum(store, series, store.frontEnd()) == before + 1);
  }

  private static double sum(TestStore store, String series, String... nodeUrls) {
    return Arrays.stream(nodeUrls)
        .flatMap(url -> scrape(store, url).lines())
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  @Test
  @DisplayName("In OpenMetrics, the purchase latency names an order")
  void openMetricsNamesAnOrder(TestStore store) {
    long order = store.buy("Tux", 1);
    // The front end records a purchase after it has sent the response.
    TestStore.Answer answer =
        await()
            .until(
                () ->
                    store.send(
                        HttpRequest.newBuilder(URI.create(observe(store.frontEnd()) + "/metrics"))
                            .header("Accept", OPEN_METRICS + ";version=1.0.0,text/plain;q=0.5")),
                scrape -> scrape.body().contains("# {order="));

    assertThat(answer.header("Content-Type")).startsWith(OPEN_METRICS);
    assertThat(answer.body()).endsWith("# EOF\n");
    List<Long> orders =
        Pattern.compile("(?m)^toystore_purchase_seconds_bucket.* # \\{order=\"(\\d+)\"}")
            .matcher(answer.body())
            .results()
            .map(match -> Long.valueOf(match.group(1)))
            .toList();
    assertThat(orders).isNotEmpty().allMatch(number -> number <= order);
  }

  @Test
  @DisplayName("Replicas measure the commit, the sync and the application of entries")
  void replicasMeasureTheLog(TestStore store) {
    store.buy("Tux", 1);
    awaitMeasurementsOfTheLog(store);
  }

  /** Fails unless a replica has measured each step of a purchase since its start. */
  public static void awaitMeasurementsOfTheLog(TestStore store) {
    // Another replica may have become the leader since the purchase.
    for (String step : List.of("commit", "sync", "apply")) {
      await()
          .until(() ->
              IntStream.rangeClosed(1, 3)
                  .mapToObj(id -> scrape(store, store.orderReplica(id)))
                  .anyMatch(
                      Pattern.compile("(?m)^toystore_raft_" + step + "_seconds_count [1-9]")
                          .asPredicate()));
    }
  }
}
