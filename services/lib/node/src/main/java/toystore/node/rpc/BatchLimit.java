package toystore.node.rpc;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;

/**
 * Adapts the maximum size of a batch so that batches are answered before their deadlines. On an
 * overloaded machine, a full batch can take longer than the timeout of its clients. These clients
 * would all retry and fill the next batch, so that no client ever got an answer. The limit
 * therefore shrinks, down to 32 requests, when a batch takes more than half of its clients'
 * timeout. Not thread-safe.
 *
 * <p>While the limit is reduced, the requests with the most time left are sent first. That rule
 * alone would starve old requests, such as that of a buyer who has already paid. So in batches that
 * confirm or release checkouts, cancel orders or admit tickets, half of each batch goes to the
 * oldest requests ({@link Batcher.Send#servesOldest}).
 */
final class BatchLimit<I> {
  /**
   * The lowest value of the limit. A smaller batch would hardly be faster, because most of its time
   * is the fixed cost of a batch.
   */
  private static final int SMALLEST = 32;

  private final int largest;
  private final @Nullable Function<I, Deadline> deadlines;
  private int items;

  /**
   * Creates a limit that begins at the largest size.
   *
   * @param deadlines returns the deadline of an item's client; if null, the limit never changes
   */
  BatchLimit(int largest, @Nullable Function<I, Deadline> deadlines) {
    this.largest = largest;
    this.deadlines = deadlines;
    this.items = largest;
  }

  int items() {
    return items;
  }

  /**
   * Adjusts the limit after a batch has ended. The limit shrinks if the batch took more than half
   * of its clients' timeout or missed all their deadlines, and otherwise doubles. A batch may use
   * only half of the timeout, because its clients have also waited for the previous batch.
   */
  void batchTook(List<? extends PendingItem<I, ?>> batch, long nanos) {
    if (deadlines == null) {
      return;
    }
    Deadline latest =
        deadlines.apply(Collections.min(batch, latestFirst(deadlines, System.nanoTime())).item());
    items =
        nanos > latest.length().toNanos() / 2 || latest.passed()
            ? Math.min(items, Math.max(SMALLEST, batch.size() / 4))
            : (int) Math.min(largest, 2L * items);
  }

  /**
   * Returns the order in which the waiting items should be sent, or null for the order of arrival.
   * If the limit is reduced and the waiting items do not fit into one batch, the items with the
   * latest deadlines go first. If the oldest items went first under such a backlog, every item
   * would wait until shortly before its deadline, and its answer would come too late.
   */
  @Nullable Comparator<PendingItem<I, ?>> order(int waiting) {
    if (deadlines == null || items == largest || waiting <= items) {
      return null;
    }
    long now = System.nanoTime();
    // Items whose deadline has passed are sorted to the front, so that the queue drops them.
    return Comparator.<PendingItem<I, ?>, Boolean>comparing(
            each -> deadlines.apply(each.item()).nanoTime() - now > 0)
        .thenComparing(latestFirst(deadlines, now));
  }

  private Comparator<PendingItem<I, ?>> latestFirst(Function<I, Deadline> of, long now) {
    return Comparator.comparingLong(each -> now - of.apply(each.item()).nanoTime());
  }
}
