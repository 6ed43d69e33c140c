package toystore.sales.order.queue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;

/** Sorts checkouts by their lots in a draw, with 8 bytes of memory for each. */
final class DrawOrder {

  /** A queue has fewer slots than this many bits can number. */
  private static final int INDEX_BITS = 23;

  private DrawOrder() {}

  /** The indexes from 0 up to a count, in the order of their lots. */
  static int[] of(int count, IntFunction<byte[]> lot) {
    long[] keys = new long[count];
    Arrays.setAll(
        keys, i -> ByteBuffer.wrap(lot.apply(i)).getLong() >>> (INDEX_BITS + 1) << INDEX_BITS | i);
    Arrays.sort(keys);
    int[] order = new int[count];
    for (int i = 0; i < count; i++) {
      int index = (int) (keys[i] & ((1 << INDEX_BITS) - 1));
      int at = i;
      // The keys have only the first 40 bits, in which some of a million lots are equal.
      while (at > 0
          && keys[at - 1] >>> INDEX_BITS == keys[i] >>> INDEX_BITS
          && Arrays.compareUnsigned(lot.apply(order[at - 1]), lot.apply(index)) > 0) {
        order[at] = order[at - 1];
        at--;
      }
      order[at] = index;
    }
    return order;
  }
}
