package toystore.tests.support.models;

import java.util.Arrays;

/**
 * A hash set of unboxed longs. A search uses it for the {@link ModelState#key}s of the states that
 * it has found.
 */
public final class LongHashSet {
  private long[] slots = new long[1 << 17];
  private int size;

  /**
   * Adds a value.
   *
   * @param value any value except -1. A slot stores the value plus 1, and 0 marks a free slot
   * @return whether the value is new; false if the set already contained the value
   */
  public boolean add(long value) {
    long stored = value + 1;
    if (size * 2 > slots.length) {
      grow();
    }
    int i = findSlot(slots, stored);
    if (slots[i] == stored) {
      return false;
    }
    slots[i] = stored;
    size++;
    return true;
  }

  /** Returns the number of values in the set. */
  public int size() {
    return size;
  }

  private void grow() {
    long[] larger = new long[slots.length * 2];
    Arrays.stream(slots)
        .filter(stored -> stored != 0)
        .forEach(stored -> larger[findSlot(larger, stored)] = stored);
    slots = larger;
  }

  private static int findSlot(long[] slots, long stored) {
    int mask = slots.length - 1;
    // Mixes the bits with multiplicative hashing (Knuth, TAOCP 3, 6.4). A value may simply be the
    // fields of a state packed into a long, so its bits need not be evenly distributed.
    long mixed = stored * 0x9E3779B97F4A7C15L;
    int i = (int) (mixed >>> 32) & mask;
    while (slots[i] != 0 && slots[i] != stored) {
      i = (i + 1) & mask;
    }
    return i;
  }
}
