package toystore.sales.order.queue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Sorts the checkouts of a draw, which puts a queue into a random order when its pool opens. The
 * checkouts are ordered by their <em>lots</em>. A lot is a hash of the draw's seed and the
 * checkout's id. To save memory, this class sorts 8-byte <em>sort keys</em> instead of the whole
 * lots. A sort key consists of the first bits of a checkout's lot, followed by the checkout's
 * index.
 */
final class DrawOrder {

  /**
   * The number of low bits of a sort key that contain the checkout's index. They are enough,
   * because the indexes in a queue are always below 2^23.
   */
  private static final int INDEX_BITS = 23;

  private DrawOrder() {}

  /** Returns the indexes from 0 to {@code count - 1}, sorted by their lots. */
  static int[] of(int count, IntFunction<byte[]> lot) {
    long[] keys = new long[count];
    Arrays.setAll(
        keys, i -> ByteBuffer.wrap(lot.apply(i)).getLong() >>> (INDEX_BITS + 1) << INDEX_BITS | i);
    Arrays.sort(keys);
    int[] order = new int[count];
    for (int i = 0; i < count; i++) {
      int index = (int) (keys[i] & ((1 << INDEX_BITS) - 1));
      int at = i;
      // A sort key has only the first 40 bits of its lot, and among a million lots some are equal
      // in these bits. Break such ties with an insertion sort on the whole lots.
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
