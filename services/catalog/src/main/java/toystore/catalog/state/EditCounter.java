package toystore.catalog.state;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;

/** Remembers when each row last changed otherwise than by a sale. It is not stored. */
final class EditCounter {
  private long[] byPlace = new long[0];
  private long count;
  private long clearedAt;

  void note(@Nullable ProductRow before, ProductRow after) {
    if (before == null || !before.stock().differsOnlyBySales(after.stock())) {
      if (after.place() >= byPlace.length) {
        byPlace = Arrays.copyOf(byPlace, 2 * after.place() + 1);
      }
      byPlace[after.place()] = ++count;
    }
  }

  void clear() {
    byPlace = new long[0];
    clearedAt = ++count;
  }

  long count() {
    return count;
  }

  /** Whether a reader who has seen this count can have rows that no longer exist. */
  boolean wasClearedAfter(long seen) {
    return seen < clearedAt;
  }

  IntStream placesAfter(long seen) {
    return IntStream.range(0, seen < count ? byPlace.length : 0)
        .filter(place -> byPlace[place] > seen);
  }
}
