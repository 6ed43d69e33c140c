package toystore.node.rpc;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;

/**
 * The largest batch that is answered in time. On a starved machine, a full batch can take longer
 * than its clients wait. They would all repeat their requests, and fill the next batch, so that
 * nobody ever got an answer. So batches shrink, down to 32 requests, when one takes over half of
 * the deadline. Until they are quick again, the requests with the most time left go first. That
 * alone would starve a buyer who has already paid. So in batches of confirms, releases,
 * cancellations and admissions, the oldest requests get half of the room ({@link
 * Batcher.Send#servesOldest}). Not thread-safe.
 */
final class BatchLimit<I> {
  /** Most of the time of a smaller batch is its fixed cost. */
  private static final int SMALLEST = 32;

  private final int largest;
  private final @Nullable Function<I, Deadline> deadlines;
  private int items;

  /**
   * @param deadlines how long the client of an item waits; with null, the limit never changes
   */
  BatchLimit(int largest, @Nullable Function<I, Deadline> deadlines) {
    this.largest = largest;
    this.deadlines = deadlines;
    this.items = largest;
  }

  int items() {
    return items;
  }

  /** A batch may use half of its clients' time, because they also wait for the one before it. */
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
   * The order in which this many items should go, or null for that of their arrival. While batches
   * are slow and too small for all, each would otherwise be sent when its time is nearly over.
   */
  @Nullable Comparator<PendingItem<I, ?>> order(int waiting) {
    if (deadlines == null || items == largest || waiting <= items) {
      return null;
    }
    long now = System.nanoTime();
    // Those whose time is over come first, so that the queue drops them.
    return Comparator.<PendingItem<I, ?>, Boolean>comparing(
            each -> deadlines.apply(each.item()).nanoTime() - now > 0)
        .thenComparing(latestFirst(deadlines, now));
  }

  private Comparator<PendingItem<I, ?>> latestFirst(Function<I, Deadline> of, long now) {
    return Comparator.comparingLong(each -> now - of.apply(each.item()).nanoTime());
  }
}
