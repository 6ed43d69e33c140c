package toystore.lab.simulation;

import java.util.Arrays;

/**
 * A set of 64-bit hash values. With 100 million states, two different states have the same value
 * with a probability of 1 in 3,700. The search would then omit one of them.
 */
final class FingerprintSet {
  private long[] slots = new long[1 << 16];
  private long size;

  long size() {
    return size;
  }

  /** Adds the hash value of an encoded state. Returns false if the set already contains it. */
  boolean add(long[] words) {
    long hash = 0x9E3779B97F4A7C15L;
    for (long word : words) {
      hash = mix(hash ^ word) + 0x9E3779B97F4A7C15L;
    }
    if (!insert(hash == 0 ? 1 : hash)) {
      return false;
    }
    size++;
    if (2 * size > slots.length) {
      grow();
    }
    return true;
  }

  /** The finalizer of SplitMix64, which changes half of the bits if one bit changes. */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  private boolean insert(long hash) {
    int mask = slots.length - 1;
    int slot = (int) hash & mask;
    while (slots[slot] != 0) {
      if (slots[slot] == hash) {
        return false;
      }
      slot = (slot + 1) & mask;
    }
    slots[slot] = hash;
    return true;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[2 * old.length];
    Arrays.stream(old).filter(hash -> hash != 0).forEach(this::insert);
  }
}
