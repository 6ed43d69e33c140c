package toystore.sales.order.queue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Sorts the checkouts of a draw, which puts a queue into a random order when its pool opens. The
 * sort key of a checkout is its <em>lot</em>: a hash of the draw's seed and the checkout's id. To
 * save memory, the sort uses one 8-byte key for each checkout instead of the whole lot.
 */
final class DrawOrder {

  /**
   * The number of low bits of a sort key that contain the checkout's index. A queue always has
   * fewer than 2^23 slots.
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
