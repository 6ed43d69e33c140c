package toystore.node.rpc;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.node.overload.Cost;
import toystore.node.overload.FairQueue;

/**
 * The waiting items of a {@link Batcher}. The queue decides when the next batch is due (must be
 * sent). Not thread-safe: the batcher's lock guards the queue.
 *
 * <p>An item may wait for its batch to grow, but only for the <em>maximum delay</em>. This delay is
 * usually 5 ms, and grows while batches take long to be answered. The next batch is due when a lane
 * (a thread that sends batches) is free and one of these conditions is true:
 *
 * <ul>
 *   <li>The next batch is full.
 *   <li>The first item of the next batch has waited for the maximum delay.
 *   <li>No batch is in flight, and no further items are expected ({@link #expectMore}).
 *   <li>The next batch has at least as many items as the average batch in flight, and the sender
 *       does not prefer large batches ({@link Batcher.Send#prefersLargeBatches}).
 * </ul>
 *
 * <p>Clients that have just been answered usually submit their next items soon. So after a batch,
 * the queue can wait for these items, to make the next batch larger. With 16 client connections, a
 * wait of up to 5 ms raises the throughput by a fifth.
 *
 * <p>While batches are slow, this wait lasts up to 30 ms. For batches with a high fixed cost, such
 * as batches of purchases, it lasts up to 90 ms ({@link #waitLongerIfSlow}). In a deployed store
 * with Ratis on two cores, 30 ms was too short: the purchases of 64 clients formed two batches
 * instead of one, and the throughput fell by a sixth.
 */
final class BatchQueue<I, O> {
  /**
   * The smallest batch after which the queue waits for further items. A smaller batch shows that
   * the load is low, so larger batches would gain nothing.
   */
  private static final int BUSY_BATCH = 4;

  /**
   * The limit on the growth of the maximum delay. When batches are slow, the maximum delay grows to
   * their average duration, but at most to this multiple of the configured delay. {@link
   * #LONG_WAIT_FACTOR} can multiply the result further.
   */
  private static final int MAX_STRETCH = 6;

  /**
   * The factor by which {@link #waitLongerIfSlow} lengthens both the maximum delay and the wait for
   * further items.
   */
  private static final int LONG_WAIT_FACTOR = 3;

  private final BatchLimit<I> limit;
  private final int lanes;
  private final long baseDelayNanos;
  private final boolean prefersLarge;
  private final Predicate<I> wanted;
  private final FairQueue<PendingItem<I, O>> queue;
  private int batchesInFlight;
  private int itemsInFlight;
  private long usualBatchNanos;
  private boolean waitsLonger;

  /**
   * The number of items for which the next batch waits. The wait ends at {@link
   * #expectedUntilNanos}.
   */
  private int expectedItems;

  private long expectedUntilNanos;

  BatchQueue(
      BatchLimit<I> limit,
      int maxQueued,
      int lanes,
      Duration maxDelay,
      boolean prefersLarge,
      Predicate<I> wanted) {
    this.limit = limit;
    this.queue = new FairQueue<>(maxQueued);
    this.lanes = lanes;
    this.baseDelayNanos = maxDelay.toNanos();
    this.prefersLarge = prefersLarge;
    this.wanted = wanted;
  }

  /**
   * Adds an item.
   *
   * @return whether the item was added; false if too many items of a similar size are already
   *     waiting
   */
  boolean offer(PendingItem<I, O> item, Cost cost) {
    return queue.offer(item, cost);
  }

  int size() {
    return queue.size();
  }

  boolean isEmpty() {
    return queue.size() == 0;
  }

  /** Whether a lane should send the next batch now. */
  boolean isDue(long nowNanos) {
    return hasDueTime() && (isLargeEnough() || nowNanos - dueNanos() >= 0);
  }

  private boolean isLargeEnough() {
    int size = queue.size();
    if (batchesInFlight == 0) {
      return size >= Math.min(expectedItems, limit.items());
    }
    return size >= limit.items()
        || (!prefersLarge && (long) size * batchesInFlight >= itemsInFlight);
  }

  /**
   * Makes the next batch wait for further items. The clients of the last batch are about to get
   * their answers, and most of them will then submit their next item.
   *
   * <p>The expected number of items is {@code answered} plus the number of items that are already
   * queued. The next batch waits until three quarters of that number are queued. It waits no longer
   * than {@code waitNanos}, and no longer than the maximum delay. {@link #waitLongerIfSlow} can
   * raise both the fraction and the time.
   *
   * @param answered the number of items in the last batch
   */
  void expectMore(int answered, long nowNanos, long waitNanos) {
    int sixteenths = waitsLonger ? 15 : 12;
    expectedItems = answered >= BUSY_BATCH ? (answered + queue.size()) * sixteenths / 16 : 0;
    long wantedNanos = Math.min(waitNanos, maxDelayNanos()) * (waitsLonger ? LONG_WAIT_FACTOR : 1);
    expectedUntilNanos = nowNanos + Math.min(wantedNanos, maxDelayNanos());
  }

  /**
   * Adds the duration of a batch to a moving average. The maximum delay grows with this average.
   * When batches are slow, the next items of their clients also arrive over a longer time, and a
   * short delay would split these items into small batches.
   */
  void batchTook(long nanos) {
    usualBatchNanos += (Math.min(nanos, MAX_STRETCH * baseDelayNanos) - usualBatchNanos) / 8;
  }

  /**
   * Switches to longer waits if the average batch takes more than 1.5 times the configured maximum
   * delay, and otherwise switches back. With longer waits, the next batch waits {@link
   * #LONG_WAIT_FACTOR} times as long, and for 15/16 of the expected items instead of three
   * quarters.
   */
  void waitLongerIfSlow() {
    waitsLonger = 2 * usualBatchNanos > 3 * baseDelayNanos;
  }

  private long maxDelayNanos() {
    return Math.max(usualBatchNanos * (waitsLonger ? LONG_WAIT_FACTOR : 1), baseDelayNanos);
  }

  /**
   * Whether an item waits and a lane is free. If so, the next batch becomes due at {@link
   * #dueNanos} at the latest.
   */
  boolean hasDueTime() {
    return !isEmpty() && hasFreeLane();
  }

  /**
   * The time at which the next batch is due even if no further item arrives, on the clock of {@link
   * System#nanoTime}.
   */
  long dueNanos() {
    long latest = queue.element().sinceNanos() + maxDelayNanos();
    boolean waitEndsEarlier =
        batchesInFlight == 0 && expectedItems > 0 && expectedUntilNanos - latest < 0;
    return waitEndsEarlier ? expectedUntilNanos : latest;
  }

  private boolean hasFreeLane() {
    return batchesInFlight < lanes;
  }

  /** Whether a batch of this number of items can be sent at once, without being queued. */
  boolean canBypass(int items) {
    return isEmpty() && hasFreeLane() && items <= limit.items();
  }

  /**
   * Moves items from the queue to {@code batch} until the batch reaches its limit on the number of
   * items or its {@link ByteBudget}. Items that no client waits for any more are moved to {@code
   * unwanted}.
   *
   * @param servesOldest see {@link Batcher.Send#servesOldest}
   */
  void take(List<PendingItem<I, O>> batch, List<PendingItem<I, O>> unwanted, boolean servesOldest) {
    ByteBudget budget = new ByteBudget();
    var order = limit.order(size());
    if (order == null) {
      fill(batch, limit.items(), budget, unwanted);
      return;
    }
    if (servesOldest) {
      // Fill half of the batch with the oldest items, and the rest with the items that have the
      // most time left. A batch is sent with the latest deadline among its items, so the old items
      // do not shorten its timeout.
      fill(batch, limit.items() / 2, budget, unwanted);
    }
    queue.reorder(order);
    fill(batch, limit.items(), budget, unwanted);
    if (servesOldest) {
      long now = System.nanoTime();
      queue.reorder(Comparator.comparingLong(each -> each.sinceNanos() - now));
    }
  }

  private void fill(
      List<PendingItem<I, O>> batch,
      int items,
      ByteBudget budget,
      List<PendingItem<I, O>> unwanted) {
    while (batch.size() < items) {
      PendingItem<I, O> next =
          queue.poll(waiting -> wanted.test(waiting.item()), unwanted::add, budget::tryAdd);
      if (next == null) {
        return;
      }
      batch.add(next);
    }
  }

  /** Removes all items from the queue and returns them. */
  List<PendingItem<I, O>> removeAll() {
    return queue.removeAll();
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
