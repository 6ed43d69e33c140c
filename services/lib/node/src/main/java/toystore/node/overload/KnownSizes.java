package toystore.node.overload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the sizes of large things. When it is full, it forgets all, and learns them again. */
public final class KnownSizes<K> {
  private static final int MAX_KEYS = 10_000;

  private final Map<K, Integer> sizes = new ConcurrentHashMap<>();

  /** The size in bytes, or 0 if the thing is small or unknown. */
  public int of(K key) {
    return sizes.getOrDefault(key, 0);
  }

  /** Notes an exact size. Small things are too many to remember. */
  public void measured(K key, int bytes) {
    if (bytes > MemoryBudget.SHORT_BYTES) {
      assume(key, bytes);
    } else {
      sizes.remove(key);
    }
  }

  /** Notes a guess, however small. */
  public void assume(K key, int bytes) {
    if (sizes.size() >= MAX_KEYS) {
      sizes.clear();
    }
    sizes.put(key, bytes);
  }
}
