package toystore.catalog;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.AppliedProducts;
import toystore.node.metrics.Meters;

/**
 * Gauges for the number of products and for the stock of the first products and pools in listing
 * order. The number of products with gauges of their own is limited, because Prometheus stores each
 * gauge as a time series of its own.
 */
final class StockMetrics {
  private final AppliedProducts applied;
  private final int maxProducts;
  private final MeterRegistry metrics;

  /**
   * The names of the pools that have gauges. Up to {@link #maxProducts} pools get gauges, in
   * addition to the products.
   */
  private final Set<String> pools = new HashSet<>();

  /** The number of products that have gauges. */
  private int products;

  /** The listing position of the last row that the search for new products has visited, or -1. */
  private int last = -1;

  /** Registers the gauge for the number of products. */
  StockMetrics(AppliedProducts applied, int maxProducts, MeterRegistry metrics) {
    this.applied = applied;
    this.maxProducts = maxProducts;
    this.metrics = metrics;
    Meters.gauge(metrics, "toystore.products", "Products in the catalog.", applied::count);
  }

  /** Registers gauges for the products and pools that were added since the last call. */
  synchronized void addNewProducts() {
    List<ProductRow> rows;
    do {
      rows = applied.after(last, maxProducts - products);
      for (ProductRow row : rows) {
        if (!row.pool()) {
          gauge(row.name(), "on_hand", ProductRow::onHand);
          gauge(row.name(), "held", ProductRow::held);
          gauge(row.name(), "reserved", ProductRow::reservedUnits);
          gauge(row.name(), "sold", ProductRow::sold);
          products++;
        }
        last = row.listingPosition();
      }
    } while (!rows.isEmpty());
    // The search for pools always starts at the beginning, because a retired pool that is added
    // again gets its old listing position back.
    for (ProductRow pool : applied.poolsAfter(-1, maxProducts)) {
      if (pools.size() < maxProducts && pools.add(pool.name())) {
        poolGauge(pool.name(), "free", ProductRow::onHand);
        poolGauge(pool.name(), "reserved", ProductRow::reservedUnits);
        poolGauge(pool.name(), "sold", ProductRow::sold);
      }
    }
  }

  private void poolGauge(String name, String kind, ToLongFunction<ProductRow> value) {
    Meters.gauge(
        metrics,
        "toystore.pool.units",
        "Units of a pool, by state.",
        () -> current(name, value),
        "pool",
        name,
        "state",
        kind);
  }

  private void gauge(String name, String kind, ToLongFunction<ProductRow> value) {
    Meters.gauge(
        metrics,
        "toystore.stock",
        "Units of a product, by state.",
        () -> current(name, value),
        "product",
        name,
        "state",
        kind);
  }

  private double current(String name, ToLongFunction<ProductRow> value) {
    ProductRow product = applied.get(name);
    return product == null ? 0 : value.applyAsLong(product);
  }
}
