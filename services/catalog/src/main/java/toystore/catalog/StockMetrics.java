package toystore.catalog;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToLongFunction;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.ProductRow;
import toystore.node.metrics.Meters;

/**
 * Gauges for the number of products and for the stock of the first products in listing order. The
 * number of products with gauges of their own is limited, because Prometheus stores each gauge as a
 * time series of its own.
 */
final class StockMetrics {
  private final CatalogState state;
  private final int maxProducts;
  private final MeterRegistry metrics;

  /** The place of the last product that has gauges, or -1. */
  private int last = -1;

  /** Registers the gauge for the number of products. */
  StockMetrics(CatalogState state, int maxProducts, MeterRegistry metrics) {
    this.state = state;
    this.maxProducts = maxProducts;
    this.metrics = metrics;
    Meters.gauge(metrics, "toystore.products", "Products in the catalog.", state::productCount);
  }

  /** Registers gauges for the products that were added since the last call. */
  synchronized void addNewProducts() {

    for (ProductRow product : state.productsAfter(last, maxProducts - last - 1)) {
      gauge(product.name(), "on_hand", ProductRow::onHand);
      gauge(product.name(), "held", ProductRow::held);
      gauge(product.name(), "reserved", ProductRow::reservedUnits);
      gauge(product.name(), "sold", ProductRow::sold);
      last = product.place();
    }
  }

  private void gauge(String name, String kind, ToLongFunction<ProductRow> value) {
    Meters.gauge(
        metrics,
        "toystore.stock",
        "Pieces of a product, by state.",
        () -> current(name, value),
        "product",
        name,
        "state",
        kind);
  }

  private double current(String name, ToLongFunction<ProductRow> value) {
    ProductRow product = state.product(name);
    return product == null ? 0 : value.applyAsLong(product);
  }
}
