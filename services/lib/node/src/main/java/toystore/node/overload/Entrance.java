package toystore.node.overload;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import toystore.internal.time.Deadline;

/**
 * Limits the number of new sales (purchases and checkouts) that are in progress at once. Each of
 * these sales has a slot. Further sales wait for a slot in the order of their arrival. They wait
 * before they are parsed, so that they cost neither CPU time nor memory. All other requests bypass
 * the entrance, so they compete for the CPU only with the sales that have a slot.
 *
 * <p>A sale whose wait times out is still parsed before it is refused. If thousands of waits time
 * out together in a JVM that has not warmed up yet, parsing these sales takes all CPU time, and the
 * node briefly sells nothing.
 */
public final class Entrance {
  /** An entrance that lets every request pass, for a listener that sells nothing. */
  public static final Entrance NONE = new Entrance(Set.of(), 1, Duration.ZERO, System::nanoTime);

  private static final long RATE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * How long {@link #isBusy} stays true after a sale has found at least half of the slots taken.
   * This is long enough for a poll of the node's status to notice a short peak.
   */
  private static final long BUSY_NANOS = Duration.ofSeconds(3).toNanos();

  private final Set<String> paths;
  private final int slots;
  private final Duration maxWait;
  final LongSupplier clock;

  // The lock of this object guards the following fields.
  private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
  private int inside;

  private long refusals;
  private long busyUntil;
  private Runnable rushBegins = () -> {};

  /**
   * The maximum number of waiting sales that can all get a slot before their wait times out. It is
   * estimated from the rate at which waiting sales got slots in the last second.
   */
  private long maxWaiting;

  /**
   * Whether a wait has timed out since the queue was last empty. While this is true, a new sale is
   * refused at once if the queue is longer than {@link #maxWaiting}.
   *
   * <p>While this is false, every new sale may wait, because the estimate in {@link #maxWaiting}
   * may be far too low. A newly started JVM becomes several times faster as it warms up. Refusing
   * sales that would still have got a slot in time would only waste CPU time.
   */
  private boolean waitTimedOut;

  private long rateSince;
  private long admittedSince;

  /**
   * Creates an entrance with all slots free.
   *
   * @param paths the paths at which a POST begins a sale
   * @param slots the maximum number of sales in progress
   * @param maxWait the longest wait for a slot
   * @param clock a monotonic clock in nanoseconds
   */
  public Entrance(Set<String> paths, int slots, Duration maxWait, LongSupplier clock) {
    this.paths = Set.copyOf(paths);
    this.slots = slots;
    this.maxWait = maxWait;
    this.clock = clock;
    this.busyUntil = clock.getAsLong();
  }

  /**
   * Sets the task that runs when a rush begins, that is, when {@link #isBusy} becomes true. The
   * task must not block.
   */
  public synchronized void whenRushBegins(Runnable task) {
    rushBegins = task;
  }

  boolean guards(String path) {
    return paths.contains(path);
  }

  /**
   * Waits for a slot, and returns false if no slot becomes free in time. If the result is true, the
   * caller must call {@link #leave} later.
   */
  boolean enter() throws InterruptedException {
    CompletableFuture<Boolean> slot = requestSlot();
    try {
      return Deadline.in(maxWait).await(slot);
    } catch (TimeoutException | ExecutionException _) {
      return withdraw(slot);
    } catch (InterruptedException e) {
      if (withdraw(slot)) {
        leave();
      }
      throw e;
    }
  }

  /**
   * Requests a slot. The future completes with true when the slot is granted. It completes with
   * false at once, which refuses the sale, if an earlier wait has timed out and the queue is still
   * too long.
   */
  synchronized CompletableFuture<Boolean> requestSlot() {
    long now = clock.getAsLong();

    if (inside >= slots / 2) {
      if (now - busyUntil >= 0) {
        rushBegins.run();
      }
      busyUntil = now + BUSY_NANOS;
    }
    if (inside < slots) {
      inside++;
      return CompletableFuture.completedFuture(true);
    }
    waitTimedOut &= !waiting.isEmpty();
    if (waiting.isEmpty() || now - rateSince >= RATE_NANOS) {
      maxWaiting =
          waiting.isEmpty()
              ? Long.MAX_VALUE
              : admittedSince * maxWait.toNanos() / (now - rateSince);
      rateSince = now;
      admittedSince = 0;
    }
    // Never refuse while the queue is shorter than the number of slots. A stall of a second, as in
    // an election, lowers the measured rate and therefore maxWaiting. That is no reason to refuse
    // sales if few are waiting.
    if (waitTimedOut && waiting.size() >= Math.max(maxWaiting, slots)) {
      refusals++;
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<Boolean> slot = new CompletableFuture<>();
    waiting.add(slot);
    return slot;
  }

  /**
   * Removes a request from the queue after its wait has ended. Returns true if the request was
   * granted a slot just before it could be removed; the caller then holds that slot.
   */
  @SuppressWarnings("CollectionUndefinedEquality") // each wait has a future of its own
  synchronized boolean withdraw(CompletableFuture<Boolean> slot) {
    boolean waited = waiting.remove(slot);
    refusals += waited ? 1 : 0;
    waitTimedOut |= waited;
    return !waited;
  }

  /** Releases a slot, and passes it to the sale that has waited longest, if any. */
  void leave() {
    CompletableFuture<Boolean> next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        inside--;
        return;
      }
      admittedSince++;
    }
    next.complete(true);
  }

  /**
   * Returns whether there is a rush: sales are waiting, or at least half of the slots were taken at
   * some time in the last three seconds.
   */
  public synchronized boolean isBusy() {
    return !waiting.isEmpty() || clock.getAsLong() - busyUntil < 0;
  }

  /** Returns the number of sales that wait for a slot. */
  public synchronized int waiting() {
    return waiting.size();
  }

  /** Returns the number of sales that were refused because they got no slot. */
  public synchronized long refusals() {
    return refusals;
  }
}
