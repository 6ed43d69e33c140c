package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.state.CatalogFixture;
import toystore.db.raft.GatedLog;
import toystore.db.storage.WriteBehind;
import toystore.node.cache.CacheSessions;
import toystore.node.cache.ChangePublisher;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.Price;
import toystore.settings.BatchSettings;

@Timeout(120)
class FirstImportTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final int PRODUCTS = 9_000;

  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("While H2 is slow with a large first import, the leader still commits entries")
  void slowFileDoesNotStallTheLog() throws Exception {
    var policy = new WriteBehind.FlushPolicy(Duration.ofMillis(10), 100, 3_000);
    var sessions = new CacheSessions(Ticker.systemTicker(), Duration.ofMillis(1));
    List<ProductCsv.Item> products =
        IntStream.range(0, PRODUCTS)
            .mapToObj(i -> new ProductCsv.Item("Toy " + i, new Price(1599), 100))
            .toList();
    try (var catalog = new CatalogFixture(directory.resolve("catalog"), policy);
        var gated = new GatedLog(directory.resolve("raft"), catalog.state);
        var publisher =
            new ChangePublisher(
                (_, _, _) -> new CompletableFuture<>(),
                sessions,
                new BatchSettings(16, 64),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))) {
      var proposer = new CatalogProposer(catalog.state, gated.log());
      var opening =
          new CatalogOpening(catalog.state, proposer, publisher, sessions, products, () -> {});
      CompletableFuture<Boolean> fastAgain = new CompletableFuture<>();
      var _ = catalog.database.write(_ -> fastAgain.join());
      try {
        opening.leadershipStarted(1);
        // An import that did not wait for H2 would fill the queue of rows between these entries.
        int entriesAfterFirstPart = 0;
        while (entriesAfterFirstPart < 200) {
          assertThat(gated.log().commitNoOp()).succeedsWithin(SOON);
          entriesAfterFirstPart += catalog.state.products().count() > 0 ? 1 : 0;
        }
      } finally {
        fastAgain.complete(true);
      }

      opening.awaitOpen(SOON);
      assertThat(catalog.state.products().count()).isEqualTo(PRODUCTS);
    }
  }
}
