package toystore.catalog.state;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;

/**
 * Numbers the edits of products and pools, and remembers the number of each row's last edit. An
 * <em>edit</em> is any change of a row other than by a sale. The numbers are kept only in memory.
 */
final class EditCounter {
  private long[] byPosition = new long[0];
  private long count;
  private long clearedAt;

  void note(@Nullable ProductRow before, ProductRow after) {
    if (before == null || !before.stock().differsOnlyBySales(after.stock())) {
      if (after.listingPosition() >= byPosition.length) {
        byPosition = Arrays.copyOf(byPosition, 2 * after.listingPosition() + 1);
      }
      byPosition[after.listingPosition()] = ++count;
    }
  }

  void clear() {
    byPosition = new long[0];
    clearedAt = ++count;
  }

  long count() {
    return count;
  }

  /**
   * Returns whether all rows were replaced after the counter had the value {@code seen}. A reader
   * that last read at this value may have rows that no longer exist, and must read all rows again.
   */
  boolean wasClearedAfter(long seen) {
    return seen < clearedAt;
  }

  IntStream positionsAfter(long seen) {
    return IntStream.range(0, seen < count ? byPosition.length : 0)
        .filter(position -> byPosition[position] > seen);
  }
}
