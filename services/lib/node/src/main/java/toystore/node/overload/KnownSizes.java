package toystore.node.overload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A bounded cache of the sizes of large objects, such as journal records, for estimating the cost
 * of a request. When the cache is full, it drops all entries, and later calls fill it again.
 */
public final class KnownSizes<K> {
  private static final int MAX_KEYS = 10_000;

  private final Map<K, Integer> sizes = new ConcurrentHashMap<>();

  /** Returns the recorded size in bytes, or 0 if the object is small or its size is unknown. */
  public int of(K key) {
    return sizes.getOrDefault(key, 0);
  }

  /**
   * Records a measured size. For a small object, removes the entry instead, because there are too
   * many small objects to remember.
   */
  public void measured(K key, int bytes) {
    if (bytes > MemoryBudget.SHORT_BYTES) {
      assume(key, bytes);
    } else {
      sizes.remove(key);
    }
  }

  /** Records an estimated size. Unlike {@link #measured}, this method also records a small size. */
  public void assume(K key, int bytes) {
    if (sizes.size() >= MAX_KEYS) {
      sizes.clear();
    }
    sizes.put(key, bytes);
  }
}
