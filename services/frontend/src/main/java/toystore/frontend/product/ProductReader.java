package toystore.frontend.product;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.CatalogPages;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.time.Deadline;
import toystore.node.cache.ProductCache;
import toystore.node.http.CacheStatus;
import toystore.settings.StoreConfig;

/**
 * Answers product queries from the cache, if the cache contains the product and has a valid lease.
 * The catalog answers all other queries.
 */
public final class ProductReader implements UnknownProducts {
  /**
   * The answer to a query.
   *
   * @param age the time since this state was last known to be current; null if the state is current
   */
  record Found(ShortProduct.Versioned product, @Nullable Duration age, CacheStatus cache) {
    private static Found stale(LastKnownProducts.Stale known) {
      return new Found(known.product(), known.age(), CacheStatus.STALE);
    }
  }

  private final @Nullable ProductCache cache;
  private final @Nullable LastKnownProducts lastKnownProducts;
  private final CatalogReader catalog;
  private final Duration timeout;
  private final Ticker ticker;

  /**
   * Creates a reader.
   *
   * @param cache the product cache, or null if caching is switched off ({@code cache.enabled})
   * @param lastKnownProducts the last known states of products, or null if old states are never
   *     shown ({@code cache.serve-stale})
   */
  public ProductReader(
      @Nullable ProductCache cache,
      @Nullable LastKnownProducts lastKnownProducts,
      CatalogReader catalog,
      StoreConfig config,
      Ticker ticker) {
    this.cache = cache;
    this.lastKnownProducts = lastKnownProducts;
    this.catalog = catalog;
    this.timeout = config.http().requestDeadline();
    this.ticker = ticker;
  }

  /**
   * Returns the current state of a product. If the catalog does not answer, for example during a
   * restart, this method waits until the deadline of the query. With {@code cache.serve-stale},
   * this method can return an old state instead.
   *
   * @throws ApiException with status 404 if no product has this name, with status 410 if the
   *     product is retired, and with status 503 if the catalog does not answer in time
   */
  Found product(String name) throws InterruptedException {
    long begunNanos = ticker.read();
    ShortProduct.Versioned cached = cache == null ? null : cache.get(name);
    if (cached != null) {
      return fresh(cached, begunNanos, CacheStatus.HIT);
    }
    LastKnownProducts.Stale stale =
        lastKnownProducts == null ? null : lastKnownProducts.ifCatalogDown(name);
    if (stale != null) {
      return Found.stale(stale);
    }
    Deadline deadline = Deadline.in(timeout);
    ProductCache.Miss miss = cache == null ? null : cache.beginMiss(name);
    CompletableFuture<ProductReadRequest.Answer> pending = catalog.read(name);
    stale =
        lastKnownProducts == null ? null : lastKnownProducts.ifUnanswered(pending, name, deadline);
    if (stale != null) {
      return Found.stale(stale);
    }
    ProductReadRequest.Answer answer = CatalogPages.await(pending, deadline);
    ShortProduct.Versioned product = answer.product();
    if (product == null || product.retired()) {
      throw notFound(name, answer);
    }
    if (cache != null && miss != null && answer.cacheable()) {
      cache.fill(miss, product);
    }
    return fresh(product, begunNanos, cache == null ? CacheStatus.BYPASS : CacheStatus.MISS);
  }

  @Override
  public ApiException notFound(String name) throws InterruptedException {
    return notFound(name, CatalogPages.await(catalog.read(name), Deadline.in(timeout)));
  }

  private static ApiException notFound(String name, ProductReadRequest.Answer answer) {
    return answer.product() == null
        ? ApiException.notFound("product not found", name, answer.suggestion())
        : ApiException.retired(name);
  }

  private Found fresh(ShortProduct.Versioned product, long begunNanos, CacheStatus status) {
    if (lastKnownProducts != null) {
      lastKnownProducts.record(product, begunNanos);
    }
    return new Found(product, null, status);
  }
}
