package toystore.internal.time;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import toystore.db.log.threads.PeriodicTask;

/**
 * Times out threads that wait for a future beyond their {@link Deadline}. A single background
 * thread checks all waits, and sleeps while there are none.
 */
final class OverdueWaits {
  private static final PeriodicTask CHECKS = PeriodicTask.named("overdue");
  private static final long CHECK_INTERVAL_MS = 20;
  private static final Set<Wait<?>> WAITS = ConcurrentHashMap.newKeySet();

  private static final long ORIGIN = System.nanoTime();

  /**
   * A lower bound of the deadlines of all waits, in nanoseconds since {@link #ORIGIN}. Before this
   * time, a check can skip looking at the waits, of which there can be thousands.
   */
  private static final AtomicLong EARLIEST = new AtomicLong(Long.MAX_VALUE);

  private static volatile boolean parked;
  private static final Thread THREAD = start();

  private OverdueWaits() {}

  private static Thread start() {
    Thread thread = new Thread(OverdueWaits::run, "overdue");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  static <T> T await(CompletableFuture<T> future, Deadline deadline)
      throws InterruptedException, ExecutionException, TimeoutException {
    Wait<T> wait = new Wait<>(deadline, future.copy());
    WAITS.add(wait);
    wait.updateEarliest();
    if (parked) {
      LockSupport.unpark(THREAD);
    }
    try {
      return wait.future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DeadlinePassed) {
        throw new TimeoutException("the deadline passed");
      }
      throw e;
    } finally {
      WAITS.remove(wait);
    }
  }

  /**
   * A wait of one thread for one future. This is a class and not a record, because two waits with
   * the same content are still different waits.
   */
  private static final class Wait<T> {
    private final Deadline deadline;
    private final CompletableFuture<T> future;

    Wait(Deadline deadline, CompletableFuture<T> future) {
      this.deadline = deadline;
      this.future = future;
    }

    void updateEarliest() {
      long end = deadline.nanoTime() - ORIGIN;
      if (end < EARLIEST.get()) {
        EARLIEST.accumulateAndGet(end, Math::min);
      }
    }

    void endIfOverdue(long nowNanos) {
      if (deadline.nanoTime() - nowNanos <= 0) {
        future.completeExceptionally(new DeadlinePassed());
      } else {
        updateEarliest();
      }
    }
  }

  private static final class DeadlinePassed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DeadlinePassed() {
      super("the deadline passed", null, false, false);
    }
  }

  private static void endOverdue() {
    long now = System.nanoTime();
    if (now - ORIGIN < EARLIEST.get()) {
      return;
    }
    EARLIEST.set(Long.MAX_VALUE);
    try {
      WAITS.forEach(wait -> wait.endIfOverdue(now));
    } catch (RuntimeException | Error e) {
      // The next check must look at all waits again.
      EARLIEST.set(0);
      throw e;
    }
  }

  private static void run() {
    try {
      while (true) {
        CHECKS.run(OverdueWaits::endOverdue);
        if (WAITS.isEmpty()) {
          parked = true;
          // Check WAITS again after setting the flag "parked". A thread that adds a wait either
          // adds the wait before this second check, or sees the flag and unparks the checking
          // thread.
          if (WAITS.isEmpty()) {
            LockSupport.park();
          }
          parked = false;
        }
        Thread.sleep(CHECK_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the thread that ends overdue waits was interrupted", e);
    }
  }
}
