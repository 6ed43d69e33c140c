package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.CatalogTables;
import toystore.catalog.state.EmptyCatalogFile;
import toystore.catalog.state.NoOtherCatalogs;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.db.storage.WriteBehind;
import toystore.protocol.message.ProductChanges;

class StockMetricsTest {
  @TempDir private Path directory = Path.of("");

  private static CatalogCommand.Edit addition(String... names) {
    return new CatalogCommand.Edit(
        0,
        new UUID(0, names.length),
        "ada",
        List.of(names).stream()
            .map(name -> new ProductChanges.Change(ProductChanges.Action.ADD, name, 100, 7))
            .toList());
  }

  private static CatalogCommand.Edit pools(String... names) {
    return new CatalogCommand.Edit(
        0,
        new UUID(1, names.length),
        "ada",
        Stream.of(names)
            .map(name -> new ProductChanges.Change(ProductChanges.Action.ADD_POOL, name, 0, 9))
            .toList());
  }

  @Test
  @DisplayName("A product that is added later has metrics too, up to the limit, and so has a pool")
  void addedProductHasMetrics() {
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    try (Database database =
        Database.open(
            EmptyCatalogFile.TEMPLATE.at(directory.resolve("catalog")),
            CatalogTables.MIGRATIONS,
            new Database.Sizes(1024, 2),
            e -> {
              throw new AssertionError("the file cannot be written", e);
            })) {
      CatalogState state =
          new CatalogState(
              database,
              new WriteBehind.FlushPolicy(Duration.ofMillis(10), 5_000, 20_000),
              new NoOtherCatalogs());
      StockMetrics stock = new StockMetrics(state.products(), 2, metrics);
      state.apply(new LogPosition(1, 1), pools("Hall").encode());
      state.apply(new LogPosition(1, 2), addition("Tux").encode());
      stock.addNewProducts();
      state.apply(new LogPosition(1, 3), addition("Owl", "Fox").encode());
      state.apply(new LogPosition(1, 4), pools("Tent", "Yard").encode());
      stock.addNewProducts();
      stock.addNewProducts();

      assertThat(metrics.find("toystore.stock").tag("state", "on_hand").gauges())
          .extracting(gauge -> gauge.getId().getTag("product") + " " + gauge.value())
          .containsExactlyInAnyOrder("Tux 7.0", "Owl 7.0");
      assertThat(metrics.find("toystore.pool.units").tag("state", "free").gauges())
          .extracting(gauge -> gauge.getId().getTag("pool") + " " + gauge.value())
          .containsExactlyInAnyOrder("Hall 9.0", "Tent 9.0");
      assertThat(metrics.get("toystore.products").gauge().value()).isEqualTo(3);
      state.persist().join();
    }
  }
}
