package toystore.lab.simulation;

import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A hash table from numbers to arrays, which creates no object when it is read. */
final class ResultTable {
  private long[] keys = new long[1 << 12];
  private long[] @Nullable [] values = new long[1 << 12][];
  private int size;

  long @Nullable [] get(long key) {
    return values[slot(key)];
  }

  /** Adds a key that the table does not contain. */
  void put(long key, long[] value) {
    int slot = slot(key);
    keys[slot] = key;
    values[slot] = value;
    size++;
    if (2 * size > keys.length) {
      grow();
    }
  }

  /** The keys in the table. */
  long[] keys() {
    return LongStream.of(keys).filter(key -> get(key) != null).distinct().toArray();
  }

  /** The place of a key, or the free place where it belongs. */
  private int slot(long key) {
    int mask = keys.length - 1;
    int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> 32) & mask;
    while (values[slot] != null && keys[slot] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] oldKeys = keys;
    long[] @Nullable [] oldValues = values;
    keys = new long[2 * oldKeys.length];
    values = new long[keys.length][];
    for (int i = 0; i < oldKeys.length; i++) {
      long[] value = oldValues[i];
      if (value != null) {
        int slot = slot(oldKeys[i]);
        keys[slot] = oldKeys[i];
        values[slot] = value;
      }
    }
  }
}
