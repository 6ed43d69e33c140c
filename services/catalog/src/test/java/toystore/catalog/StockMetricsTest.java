package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.state.CatalogFixture;

class StockMetricsTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("A product that is added later has metrics too, up to the limit, and so has a pool")
  void addedProductHasMetrics() {
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    try (CatalogFixture catalog = new CatalogFixture(directory.resolve("catalog"))) {
      StockMetrics stock = new StockMetrics(catalog.state.products(), 2, metrics);
      catalog.edit("add-pool Hall 9");
      catalog.edit("add Tux 7");
      stock.addNewProducts();
      catalog.edit("add Owl 7, add Fox 7");
      catalog.edit("add-pool Tent 9, add-pool Yard 9");
      stock.addNewProducts();
      stock.addNewProducts();

      assertThat(metrics.find("toystore.stock").tag("state", "on_hand").gauges())
          .extracting(gauge -> gauge.getId().getTag("product") + " " + gauge.value())
          .containsExactlyInAnyOrder("Tux 7.0", "Owl 7.0");
      assertThat(metrics.find("toystore.pool.units").tag("state", "free").gauges())
          .extracting(gauge -> gauge.getId().getTag("pool") + " " + gauge.value())
          .containsExactlyInAnyOrder("Hall 9.0", "Tent 9.0");
      assertThat(metrics.get("toystore.products").gauge().value()).isEqualTo(3);
    }
  }
}
