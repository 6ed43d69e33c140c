package toystore.lab.evaluation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import toystore.client.internal.ApiHttpClient;
import toystore.lab.load.LoadReport;
import toystore.lab.load.LoadStatistics;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/**
 * Accumulates the results of the rounds in which an evaluation measures one scenario with one
 * purchase probability.
 */
final class Measurement {
  private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(30);

  final Scenario scenario;
  final double probability;
  final List<KilledReplica> crashes = new ArrayList<>();
  private final LoadStatistics total = new LoadStatistics();
  private final List<LoadReport> rounds = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;
  private long hits;
  private long misses;

  Measurement(Scenario scenario, double probability) {
    this.scenario = scenario;
    this.probability = probability;
  }

  /**
   * The cache hits and cache misses that the store's first front end has counted for product reads.
   */
  record CacheReads(long hits, long misses) {
    static CacheReads of(StoreConfig store) throws IOException, InterruptedException {
      try (ApiHttpClient http = new ApiHttpClient()) {
        String url = store.observeUrl(store.nodes(Role.FRONTEND).getFirst()) + "/metrics";
        ApiHttpClient.Response answer = http.get(url, METRICS_TIMEOUT);
        if (!answer.ok()) {
          throw new IOException(url + ": " + answer.errorMessage());
        }
        String metrics = new String(answer.body(), StandardCharsets.UTF_8);
        return new CacheReads(
            counter(metrics, "toystore_cache_hits_total"),
            counter(metrics, "toystore_cache_misses_total"));
      }
    }

    private static long counter(String metrics, String name) {
      return metrics
          .lines()
          .filter(line -> line.startsWith(name))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  void add(LoadStatistics round, LoadReport report, CacheReads before, CacheReads after) {
    total.add(round);
    rounds.add(report);
    elapsed = elapsed.plusMillis(Math.round(report.seconds() * 1e3));
    hits += after.hits - before.hits;
    misses += after.misses - before.misses;
  }

  EvaluationPoint point() {
    LoadReport first = rounds.getFirst();
    return new EvaluationPoint(
        scenario,
        probability,
        crashes,
        total.report(first.clients(), first.seed(), elapsed),
        hits / (double) Math.max(1, hits + misses),
        rounds.stream().map(LoadReport::latencyMs).toList());
  }
}
