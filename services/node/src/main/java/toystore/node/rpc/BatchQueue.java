package toystore.node.rpc;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * The waiting items of a {@link Batcher}. The queue decides when the next batch is due (must be
 * sent). Not thread-safe: the batcher's lock guards the queue.
 *
 * <p>If no batch is in flight, the next batch is due at once. If other batches are in flight, the
 * next batch is due when a lane (a thread that sends batches) is free and one of these conditions
 * is true:
 *
 * <ul>
 *   <li>The next batch is full.
 *   <li>The next batch has at least as many items as the average batch in flight, and the sender
 *       allows this ({@link Batcher.Send#overlapsEarly}).
 *   <li>The first item of the next batch has waited for the maximum delay.
 * </ul>
 */
final class BatchQueue<I, O> {
  private final int maxBatch;
  private final int maxQueued;
  private final int lanes;
  private final long maxDelayNanos;
  private final boolean overlapsEarly;
  private final Predicate<I> wanted;
  private final Queue<PendingItem<I, O>> queue = new ArrayDeque<>();
  private int batchesInFlight;
  private int itemsInFlight;

  BatchQueue(
      int maxBatch,
      int maxQueued,
      int lanes,
      Duration maxDelay,
      boolean overlapsEarly,
      Predicate<I> wanted) {
    this.maxBatch = maxBatch;
    this.maxQueued = maxQueued;
    this.lanes = lanes;
    this.maxDelayNanos = maxDelay.toNanos();
    this.overlapsEarly = overlapsEarly;
    this.wanted = wanted;
  }

  /**
   * Appends an item.
   *
   * @return whether the item was appended; false if the queue is full
   */
  boolean offer(PendingItem<I, O> item) {
    return queue.size() < maxQueued && queue.add(item);
  }

  int size() {
    return queue.size();
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Whether a lane should send the next batch now. */
  boolean isDue(long nowNanos) {
    PendingItem<I, O> first = queue.peek();
    return first != null
        && hasFreeLane()
        && (batchesInFlight == 0
            || queue.size() >= maxBatch
            || (overlapsEarly && (long) queue.size() * batchesInFlight >= itemsInFlight)
            || nowNanos - first.sinceNanos() >= maxDelayNanos);
  }

  /**
   * Whether an item waits and a lane is free. If so, the next batch becomes due at {@link
   * #dueNanos} at the latest.
   */
  boolean hasDueTime() {
    return !queue.isEmpty() && hasFreeLane();
  }

  /**
   * The time at which the first item will have waited for the maximum delay, on the clock of {@link
   * System#nanoTime}.
   */
  long dueNanos() {
    return queue.element().sinceNanos() + maxDelayNanos;
  }

  private boolean hasFreeLane() {
    return batchesInFlight < lanes;
  }

  /** Whether a batch of this number of items can be sent at once, without being queued. */
  boolean canBypass(int items) {
    return queue.isEmpty() && hasFreeLane() && items <= maxBatch;
  }

  /**
   * Moves items from the queue to {@code batch} until the batch is full. Items that no client waits
   * for any more are moved to {@code unwanted}.
   */
  void take(List<PendingItem<I, O>> batch, List<PendingItem<I, O>> unwanted) {
    while (batch.size() < maxBatch && !queue.isEmpty()) {
      PendingItem<I, O> first = queue.remove();
      (wanted.test(first.item()) ? batch : unwanted).add(first);
    }
  }

  /** Removes all items from the queue and returns them. */
  List<PendingItem<I, O>> removeAll() {
    List<PendingItem<I, O>> removed = new ArrayList<>(queue);
    queue.clear();
    return removed;
  }

  void batchStarted(int items) {
    batchesInFlight++;
    itemsInFlight += items;
  }

  void batchEnded(int items) {
    batchesInFlight--;
    itemsInFlight -= items;
  }
}
