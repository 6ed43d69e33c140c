package toystore.frontend;

import com.github.benmanes.caffeine.cache.Ticker;
import org.jspecify.annotations.Nullable;
import toystore.frontend.product.CatalogReader;
import toystore.frontend.product.LastKnownProducts;
import toystore.frontend.product.ProductReader;
import toystore.node.Node;
import toystore.node.cache.LeaseRenewer;
import toystore.node.cache.ProductCache;
import toystore.node.rpc.LeaderClient;
import toystore.settings.CacheSettings;
import toystore.settings.StoreConfig;

/**
 * The parts with which a front end reads products. A read uses the cache if possible, and otherwise
 * asks the catalog.
 *
 * @param cache null if the settings disable the cache
 */
record Products(ProductReader reader, CatalogReader catalog, @Nullable ProductCache cache) {
  static Products start(Node node, LeaderClient leader) {
    StoreConfig config = node.config();
    ProductCache cache =
        config.cache().enabled()
            ? ProductCache.create(config.cache(), Ticker.systemTicker(), node.metrics())
            : null;
    CatalogReader catalog =
        node.onStop("products", new CatalogReader(leader, config, node.metrics()));
    ProductReader reader =
        new ProductReader(
            cache, lastKnownProducts(node, cache), catalog, config, Ticker.systemTicker());
    return new Products(reader, catalog, cache);
  }

  private static @Nullable LastKnownProducts lastKnownProducts(
      Node node, @Nullable ProductCache cache) {
    CacheSettings settings = node.config().cache();
    return cache == null || !settings.serveStale()
        ? null
        : new LastKnownProducts(cache, settings, Ticker.systemTicker(), node.metrics());
  }

  /**
   * Starts acquiring and renewing the cache's lease from the catalog, if the cache is enabled. The
   * cache answers reads only while it has a valid lease.
   */
  void startLease(Node node, LeaderClient leader) {
    if (cache != null) {
      StoreConfig config = node.config();
      node.onStop(
          "lease",
          new LeaseRenewer(cache, leader, config.url(node.self()), config.cache().lease()));
    }
  }
}
