package toystore.node.rpc;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.node.failure.OverloadedException;
import toystore.node.overload.Cost;

/**
 * Sends items in batches (group commit). Items that are submitted while a batch is in flight form
 * the next batch. If no batch is in flight, an item is sent at once, unless the sender prefers
 * large batches ({@link Send#prefersLargeBatches}). Under load, one call, one Raft entry and one
 * fsync therefore serve many items.
 *
 * <p>A lane is a thread that sends one batch after another. With several lanes, an idle lane can
 * send a batch while other batches are in flight. An idle lane does not send a small batch at once.
 * The lane waits until the queue contains as many items as the average batch in flight, but not
 * longer than {@link #MAX_DELAY}. Without this wait, many batches would contain only one item:
 * after a large batch, the next requests of its clients arrive one by one. {@link #sendAll} can
 * send several items without this wait.
 *
 * <p>If the sender prefers large batches, the idle lane waits for a full batch instead. This wait
 * is limited to {@link #MAX_DELAY}, or to the usual duration of a batch if that is longer.
 *
 * @param <I> the type of an item
 * @param <O> the type of the answer to an item
 */
public final class Batcher<I, O> implements AutoCloseable {
  /**
   * Sends one batch. Returns one answer for each item, in the order of the items. The call can
   * block.
   */
  @FunctionalInterface
  public interface Send<I, O> {
    List<O> send(List<I> items) throws Exception;

    /**
     * Returns the cost of an item. Items with a cost are sent in the order of a {@link
     * toystore.node.overload.FairQueue}, and their batches are limited in bytes as well as in the
     * number of items.
     */
    default Cost cost(I item) {
      return Cost.NONE;
    }

    /**
     * Returns whether half of each batch goes to the oldest items while batches are slow. If not,
     * newer items can overtake an old item until its deadline has passed (see {@link BatchLimit}).
     */
    default boolean servesOldest() {
      return false;
    }

    /**
     * Returns whether few large batches are more important than short waits. If so, a busy batcher
     * waits for the next items of the clients that it has just answered. While a batch is in
     * flight, another lane then sends a batch only if it is full or has waited for the maximum
     * delay.
     */
    default boolean prefersLargeBatches() {
      return false;
    }

    /**
     * Returns how long a busy batcher that prefers large batches waits for the next items of the
     * clients that it has just answered. The batcher never waits longer than its maximum delay.
     *
     * @param batchNanos how long the answered batch took
     * @return the time in nanoseconds
     */
    default long waitNanosAfter(long batchNanos) {
      return Long.MAX_VALUE;
    }

    /**
     * Returns whether a batch has a high fixed cost on a slow system, so that a small batch takes
     * about as long there as a large one. This matters only for a batcher that prefers large
     * batches. If the result is true and batches are slow, that batcher waits longer before it
     * sends the next batch. It waits until nearly all clients of the last batch have submitted
     * their next items.
     */
    default boolean hasHighFixedCostIfSlow() {
      return false;
    }
  }

  private static final System.Logger LOG = System.getLogger(Batcher.class.getName());

  /**
   * The longest time for which an item waits for its batch to grow, unless batches are slow. Most
   * batches are answered in a shorter time, and clients do not notice a delay of this length.
   */
  private static final Duration MAX_DELAY = Duration.ofMillis(5);

  private final String name;
  private final int lanes;
  private final Send<I, O> send;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final BatchLimit<I> limit;
  private final BatchQueue<I, O> queue;
  private int lanesStarted;
  private int lanesIdle;

  /**
   * Whether an idle lane waits with a timeout. If so, the timeout ends at {@link #timeoutEndNanos}.
   */
  private boolean timed;

  private long timeoutEndNanos;

  private boolean closed;

  /**
   * Creates a batcher. The batcher starts a platform thread for each lane when the lane is first
   * needed. Lanes block in most of their calls, and each blocking call of a virtual thread would
   * cost two more thread switches.
   *
   * @param name the prefix of the names of the lanes' threads
   * @param maxBatch maximum number of items in a batch
   * @param maxQueued maximum number of waiting items of a similar size; further items of that size
   *     are refused at once
   * @param lanes maximum number of batches in flight. With one lane, no batch overtakes another
   *     one. With several lanes, a slow batch delays the batches after it only briefly
   */
  public Batcher(String name, int maxBatch, int maxQueued, int lanes, Send<I, O> send) {
    this(name, maxBatch, maxQueued, lanes, item -> true, send);
  }

  /**
   * Creates a batcher that does not send items for which no client waits any more. The futures of
   * these items fail with a {@link TimeoutException}.
   *
   * @param wanted whether a client still waits for the answer to an item
   */
  public Batcher(
      String name, int maxBatch, int maxQueued, int lanes, Predicate<I> wanted, Send<I, O> send) {
    this(name, new BatchLimit<>(maxBatch, null), maxQueued, lanes, MAX_DELAY, wanted, send);
  }

  /**
   * Creates a batcher for the requests of clients. Its batches shrink if they take too long for the
   * deadlines of these clients.
   */
  public static <R, O> Batcher<DeadlineItem<R>, O> shrinking(
      String name, int maxBatch, int maxQueued, int lanes, Send<DeadlineItem<R>, O> send) {
    BatchLimit<DeadlineItem<R>> limit = new BatchLimit<>(maxBatch, DeadlineItem::deadline);
    return new Batcher<>(name, limit, maxQueued, lanes, MAX_DELAY, DeadlineItem::isWanted, send);
  }

  Batcher(
      String name,
      BatchLimit<I> limit,
      int maxQueued,
      int lanes,
      Duration maxDelay,
      Predicate<I> wanted,
      Send<I, O> send) {
    this.name = name;
    this.limit = limit;
    this.lanes = lanes;
    this.send = send;
    this.queue =
        new BatchQueue<>(limit, maxQueued, lanes, maxDelay, send.prefersLargeBatches(), wanted);
  }

  /**
   * Adds an item to the next batch. If the attempt to send the batch fails, the future fails with
   * the exception of {@link Send#send}.
   */
  public CompletableFuture<O> submit(I item) {
    return submitAll(List.of(item)).getFirst();
  }

  /** Adds several items to the next batches, like {@link #submit}. */
  public List<CompletableFuture<O>> submitAll(List<I> items) {
    List<CompletableFuture<O>> answers = new ArrayList<>(items.size());
    long now = System.nanoTime();
    lock.lock();
    try {
      for (I item : items) {
        CompletableFuture<O> answer = new CompletableFuture<>();
        answers.add(answer);
        if (closed) {
          answer.completeExceptionally(new OverloadedException(name + " is closed"));
        } else if (!queue.offer(new PendingItem<>(item, answer, now), send.cost(item))) {
          answer.completeExceptionally(OverloadedException.byCrowd("too many requests wait"));
        }
      }
      wakeLane();
    } finally {
      lock.unlock();
    }
    return answers;
  }

  /**
   * Like {@link #submitAll}, for a thread that has nothing to do until the answers arrive. If a
   * lane is free and no item waits, the calling thread sends the items itself as a separate batch,
   * which avoids two thread switches. In this case, sendAll returns when the items have answers.
   */
  public List<CompletableFuture<O>> sendAll(List<I> items) {
    lock.lock();
    try {
      if (items.isEmpty() || closed || !queue.canBypass(items.size())) {
        return submitAll(items);
      }
      queue.batchStarted(items.size());
    } finally {
      lock.unlock();
    }
    List<PendingItem<I, O>> batch = new ArrayList<>(items.size());
    items.forEach(item -> batch.add(new PendingItem<>(item, new CompletableFuture<>(), 0)));
    send(batch);
    lock.lock();
    try {
      wakeLane();
    } finally {
      lock.unlock();
    }
    return batch.stream().map(PendingItem::answer).toList();
  }

  /** Ensures that a lane will send the waiting items when they are due. */
  private void wakeLane() {
    if (queue.isEmpty()) {
      return;
    }
    if (lanesIdle > 0) {
      if (!laneWakesInTime() || queue.isDue(System.nanoTime())) {
        changed.signal();
      }
    } else if (lanesStarted < lanes) {
      startLane();
    }
  }

  /**
   * Returns whether an idle lane will wake up in time for the next batch without a signal, because
   * it waits with a timeout that is short enough. The timeout can be too long, because the end of a
   * batch can make the next batch due earlier than it was when the lane began to wait.
   */
  private boolean laneWakesInTime() {
    return timed && (!queue.hasDueTime() || timeoutEndNanos - queue.dueNanos() <= 0);
  }

  private void startLane() {
    try {
      Thread.ofPlatform().daemon().name(name + "-" + (lanesStarted + 1)).start(this::runLane);
      lanesStarted++;
    } catch (OutOfMemoryError e) {
      LOG.log(Level.WARNING, "no memory for another thread of " + name, e);
      // If other lanes run, they will send the waiting items. If no lane runs, the items would wait
      // forever.
      if (lanesStarted == 0) {
        OverloadedException refusal = new OverloadedException(name + " cannot start a thread");
        queue.removeAll().forEach(item -> item.answer().completeExceptionally(refusal));
      }
    }
  }

  private void runLane() {
    for (var batch = awaitBatch(); batch != null; batch = awaitBatch()) {
      if (!batch.isEmpty()) {
        send(batch);
      }
    }
  }

  private void send(List<PendingItem<I, O>> batch) {
    long begun = System.nanoTime();
    try {
      List<O> answers = send.send(batch.stream().map(PendingItem::item).toList());
      if (answers.size() != batch.size()) {
        throw new IllegalStateException(
            name + ": " + answers.size() + " answers to " + batch.size() + " requests");
      }
      if (send.prefersLargeBatches()) {
        expectMore(batch.size(), System.nanoTime() - begun);
      }
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).answer().complete(answers.get(i));
      }
    } catch (Exception | Error e) {
      batch.forEach(item -> item.answer().completeExceptionally(e));
    } finally {
      batchEnded(batch, System.nanoTime() - begun);
    }
  }

  private void expectMore(int answered, long batchNanos) {
    long waitNanos = send.waitNanosAfter(batchNanos);
    lock.lock();
    try {
      queue.batchTook(batchNanos);
      if (send.hasHighFixedCostIfSlow()) {
        queue.waitLongerIfSlow();
      }
      queue.expectMore(answered, System.nanoTime(), waitNanos);
    } finally {
      lock.unlock();
    }
  }

  private void batchEnded(List<PendingItem<I, O>> batch, long nanos) {
    lock.lock();
    try {
      limit.batchTook(batch, nanos);
      queue.batchEnded(batch.size());
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until a batch is due, and takes the batch from the queue. Fails the items that no client
   * waits for any more.
   *
   * @return an empty batch if only such items were waiting, or null if the batcher is closed
   */
  private @Nullable List<PendingItem<I, O>> awaitBatch() {
    List<PendingItem<I, O>> unwanted = new ArrayList<>();
    List<PendingItem<I, O>> batch = new ArrayList<>();
    lock.lock();
    try {
      // Leave the loop even if the queue contained only items that no client waits for any more.
      // Their futures must fail now, and the next item to send may not arrive for a long time.
      while (batch.isEmpty() && unwanted.isEmpty()) {
        if (closed) {
          return null;
        }
        if (queue.isDue(System.nanoTime())) {
          queue.take(batch, unwanted, send.servesOldest());
        } else {
          awaitChange();
        }
      }
      if (!batch.isEmpty()) {
        queue.batchStarted(batch.size());
      }
      wakeLane();
    } finally {
      lock.unlock();
    }
    unwanted.forEach(item ->
        item.answer().completeExceptionally(new TimeoutException(name + ": deadline passed")));
    return batch;
  }

  /**
   * Waits until another thread signals a change. If items are queued, one of the idle lanes waits
   * at most until they are due.
   */
  @SuppressWarnings("WaitNotInLoop") // the caller loops
  private void awaitChange() {
    boolean waitForDueTime = queue.hasDueTime() && !laneWakesInTime();
    lanesIdle++;
    try {
      if (waitForDueTime) {
        timed = true;
        timeoutEndNanos = queue.dueNanos();
        var _ = changed.awaitNanos(timeoutEndNanos - System.nanoTime());
      } else {
        changed.await();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("a lane was interrupted", e);
    } finally {
      lanesIdle--;
      if (waitForDueTime) {
        timed = false;
      }
    }
  }

  /** The number of items that wait and have not been sent. */
  public int queued() {
    lock.lock();
    try {
      return queue.size();
    } finally {
      lock.unlock();
    }
  }

  /** Refuses new items and fails the waiting items. Batches in flight end normally. */
  @Override
  public void close() {
    List<PendingItem<I, O>> waiting;
    lock.lock();
    try {
      closed = true;
      waiting = queue.removeAll();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    waiting.forEach(
        item -> item.answer().completeExceptionally(new OverloadedException(name + " is closed")));
  }
}
