package toystore.node.cache;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.text.Spelling;

/**
 * The published state of each product, which is the state that the catalog shows to readers. This
 * class also tracks which products have pending changes, and which products the caches of front
 * ends may contain.
 */
class PublishedProducts {
  /**
   * The limit on the search for a similar name. When a client asks for an unknown product, the
   * answer suggests a product with a similar name, unless the catalog has more products than this
   * limit. The search takes about 50 ns for each product, and many clients can request unknown
   * names.
   */
  private static final int MAX_SEARCHED = 10_000;

  final Map<String, ShortProduct.Versioned> published = new ConcurrentHashMap<>();

  /** The number of pending changes of each product that has any. */
  final Map<String, Integer> pendingChanges = new HashMap<>();

  /**
   * The names of the products that a cache may contain: since the product's last invalidation, a
   * front end has read it with permission to cache it. No cache contains any other product. The
   * lock of this object guards this set and the pending changes.
   */
  final Set<String> perhapsCached = new HashSet<>();

  PublishedProducts() {}

  /** Creates a copy, so that a test can try different next steps from the same state. */
  PublishedProducts(PublishedProducts other) {
    published.putAll(other.published);
    pendingChanges.putAll(other.pendingChanges);
    perhapsCached.addAll(other.perhapsCached);
  }

  ShortProduct.@Nullable Versioned product(String name) {
    return published.get(name);
  }

  /** Whether this version of a product is newer than the published one. */
  boolean isNewer(ShortProduct.Versioned product) {
    ShortProduct.Versioned now = published.get(product.product().name());
    return now == null || now.version() < product.version();
  }

  /** Publishes products. A product that is already published in a newer version stays as it is. */
  void publish(Collection<ShortProduct.Versioned> products) {
    for (ShortProduct.Versioned product : products) {
      published.merge(product.product().name(), product, PublishedProducts::newer);
    }
  }

  private static ShortProduct.Versioned newer(
      ShortProduct.Versioned one, ShortProduct.Versioned other) {
    return one.version() >= other.version() ? one : other;
  }

  /** The answer to a front end that does not have a product in its cache. */
  ProductReadRequest.Answer read(String name) {
    boolean cacheable;
    ShortProduct.Versioned product;
    // Hold the lock, so that no change of the product begins or ends during these three steps.
    // Otherwise, the front end could cache an old state, and would receive no invalidation for it.
    synchronized (this) {
      cacheable = cacheable(name);
      product = published.get(name);
      if (cacheable && product != null) {
        perhapsCached.add(name);
      }
    }
    return new ProductReadRequest.Answer(
        product, cacheable, product == null ? similarName(name) : null);
  }

  /** The name of a published product that is similar to this name, or null. */
  private @Nullable String similarName(String name) {
    return published.size() > MAX_SEARCHED ? null : Spelling.nearest(name, published.keySet());
  }

  /**
   * Returns whether a front end may cache the product, which is false while a change of the product
   * is pending. A state that was cached during the change could stay in the cache after it. The
   * front end might already have processed the change's invalidation, or might have got its first
   * lease only after the invalidation was sent. In both cases, no further invalidation would remove
   * the old state.
   */
  synchronized boolean cacheable(String name) {
    return !pendingChanges.containsKey(name);
  }

  /**
   * Records a pending change of these products.
   *
   * @return whether a cache may contain one of them, so that the change needs an invalidation
   */
  synchronized boolean beginChange(Collection<String> names) {
    names.forEach(name -> pendingChanges.merge(name, 1, Integer::sum));
    return !Collections.disjoint(perhapsCached, names);
  }

  /** Records that all caches have removed these products while a change of them was pending. */
  synchronized void removedFromCaches(Collection<String> names) {
    names.forEach(perhapsCached::remove);
  }

  synchronized void endChange(Collection<String> names) {
    names.forEach(
        name -> pendingChanges.computeIfPresent(name, (n, count) -> count == 1 ? null : count - 1));
  }
}
