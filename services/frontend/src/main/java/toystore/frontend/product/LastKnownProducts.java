package toystore.frontend.product;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;
import toystore.internal.time.Deadline;
import toystore.node.cache.ProductCache;
import toystore.node.metrics.Meters;
import toystore.settings.CacheSettings;

/**
 * Remembers the last known states of products. With the setting {@code cache.serve-stale}, the
 * front end serves these states while the catalog is down. These states may be out of date, so the
 * front end always reports their age and never presents them as current.
 *
 * <p>The catalog counts as down if two conditions are met: the cache has no valid lease, and a
 * query has failed or has had no answer for a quarter of the lease time. A slow answer alone is not
 * enough, because a busy catalog answers slowly. An expired lease alone is not enough, because a
 * lease also expires while this process hangs.
 *
 * <p>While the catalog counts as down, the front end answers queries at once with old states. The
 * catalog counts as up again when the lease is valid again or the catalog answers a query.
 */
public final class LastKnownProducts {
  /**
   * A state of a product. {@code nanos} is a lower bound for the last time at which this state was
   * current, on the clock of the ticker.
   */
  private record Known(ShortProduct.Versioned product, long nanos) {}

  /** A state of a product, and how long ago this state was last known to be current. */
  record Stale(ShortProduct.Versioned product, Duration age) {}

  private final ProductCache cache;
  private final Ticker ticker;
  private final Duration answerTimeout;
  private final Counter served;
  private final Cache<String, Known> products;
  private volatile boolean catalogDown;

  public LastKnownProducts(
      ProductCache cache, CacheSettings settings, Ticker ticker, MeterRegistry metrics) {
    this.cache = cache;
    this.ticker = ticker;
    this.answerTimeout = settings.lease().dividedBy(4);
    this.served =
        Meters.counter(
            metrics,
            "toystore.stale.reads",
            "Product reads that got a state that may be old, because the catalog was down.");
    this.products =
        Caffeine.newBuilder().maximumSize(settings.size()).executor(Runnable::run).build();
  }

  /**
   * Remembers the state of a product that a query has returned. {@code sinceNanos} is the ticker
   * time at which the query began, so the state was current at some instant since then.
   */
  void record(ShortProduct.Versioned product, long sinceNanos) {
    products
        .asMap()
        .merge(product.product().name(), new Known(product, sinceNanos), LastKnownProducts::later);
    if (catalogDown) {
      catalogDown = false;
    }
  }

  /** Returns the state with the later version, because answers can arrive in any order. */
  private static Known later(Known before, Known now) {
    return before.product().version() > now.product().version() ? before : now;
  }

  /** Returns the last known state of a product if the catalog counts as down, otherwise null. */
  @Nullable Stale ifCatalogDown(String name) {
    if (catalogDown && cache.leaseValid()) {
      catalogDown = false;
    }
    return catalogDown ? serve(name) : null;
  }

  /**
   * Waits for an answer of the catalog. Returns the last known state of the product if the catalog
   * turns out to be down. In every other case, this method returns null, and the caller must wait
   * for the answer.
   */
  @Nullable Stale ifUnanswered(CompletableFuture<?> answer, String name, Deadline deadline)
      throws InterruptedException {
    while (products.getIfPresent(name) != null && !deadline.passed()) {
      boolean failed = false;
      try {
        var _ = Deadline.in(answerTimeout).await(answer);
        return null;
      } catch (ExecutionException e) {
        failed = true;
      } catch (TimeoutException e) {
        // Whether the catalog is down depends on the lease, which is checked below.
      }
      if (!cache.leaseValid()) {
        catalogDown = true;
        return serve(name);
      }
      if (failed) {
        return null;
      }
    }
    return null;
  }

  /** Returns the number of products with a known state. */
  long size() {
    return products.estimatedSize();
  }

  private @Nullable Stale serve(String name) {
    Known last = products.getIfPresent(name);
    if (last == null) {
      return null;
    }
    served.increment();
    return new Stale(last.product(), Duration.ofNanos(ticker.read() - last.nanos()));
  }
}
