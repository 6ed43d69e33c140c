package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.time.Duration;

/**
 * The settings in the section {@code catalog}: the number of catalog replicas, the automatic
 * refills of sold-out products, and how long the catalog keeps holds. A hold sets units aside while
 * the store decides a request.
 */
public record CatalogSettings(
    int replicas,
    boolean toys,
    Duration restockInterval,
    int restockTo,
    Duration doubtAfter,
    Duration retention,
    int productMetrics,
    Duration rehearseBefore) {
  /**
   * The largest allowed value of {@code productMetrics}, which limits the number of products that
   * get their own metrics. With this many products, a Prometheus scrape takes a few tenths of a
   * second.
   */
  private static final int MAX_PRODUCT_METRICS = 10_000;

  public CatalogSettings {
    require(
        replicas == 1 || replicas == 3,
        "catalog.replicas must be 1 or 3: three replicas tolerate the failure of one replica, but"
            + " two replicas tolerate none");
    require(restockInterval.toMillis() >= 100, "catalog.restock-interval must be at least 100ms");
    require(restockTo >= 0, "catalog.restock-to must not be negative");
    require(doubtAfter.toMillis() >= 100, "catalog.doubt-after must be at least 100ms");
    require(
        retention.compareTo(doubtAfter.multipliedBy(10)) >= 0,
        "catalog.retention must be at least ten times catalog.doubt-after");
    require(
        productMetrics >= 0 && productMetrics <= MAX_PRODUCT_METRICS,
        "catalog.product-metrics must be from 0 to " + MAX_PRODUCT_METRICS);
  }

  CatalogSettings withReplicas(int count) {
    return new CatalogSettings(
        count,
        toys,
        restockInterval,
        restockTo,
        doubtAfter,
        retention,
        productMetrics,
        rehearseBefore);
  }
}
