package toystore.tests.support.simulation;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The methods that simulated classes call instead of methods of the JDK. {@link SimulationLoader}
 * redirects a call to the method here that has the same name. If the JDK's method is an instance
 * method, its object is the first argument.
 */
public final class SimulatedJdk {
  private SimulatedJdk() {}

  // System, Thread and LockSupport

  public static long nanoTime() {
    return Simulation.current().nanoTime();
  }

  public static System.Logger getLogger(String name) {
    return new SimulatedLogger(name);
  }

  public static SimulatedThreadBuilder ofPlatform() {
    return new SimulatedThreadBuilder();
  }

  public static SimulatedThreadBuilder ofVirtual() {
    return new SimulatedThreadBuilder();
  }

  public static void sleep(long millis) throws InterruptedException {
    sleepNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  public static void sleep(Duration time) throws InterruptedException {
    sleepNanos(time.toNanos());
  }

  private static void sleepNanos(long nanos) throws InterruptedException {
    Simulation simulation = Simulation.current();
    long end = simulation.now() + nanos;
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long left = end - simulation.now();
      if (left <= 0) {
        return;
      }
      simulation.parkNanos(left);
    }
  }

  public static void parkNanos(long nanos) {
    Simulation.current().parkNanosOrLess(nanos);
  }

  // Monitors and locks

  public static void monitorEnter(Object object) {
    Simulation simulation = Simulation.current();
    simulation.maybePreempt();
    simulation.monitors().enter(object);
  }

  public static void monitorExit(Object object) {
    Simulation.current().monitors().exit(object);
  }

  public static void lock(ReentrantLock lock) {
    Simulation.current().maybePreempt();
    lock.lock();
  }

  /**
   * Sometimes pauses the calling thread, so that other threads can run. {@link SimulationLoader}
   * can insert a call of this method before each access to data that threads may share.
   */
  public static void accessSharedData() {
    Simulation.maybePreemptAtAccess();
  }

  /**
   * Replaces {@link Condition#awaitNanos}, with a timeout on the simulated clock. The caller must
   * hold the lock of the condition.
   */
  @SuppressWarnings("WaitNotInLoop") // the caller calls this method in a loop
  public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
    Simulation simulation = Simulation.current();
    long end = simulation.now() + nanos;
    Interruption timeout = new Interruption(simulation, nanos);
    try {
      condition.await();
    } catch (InterruptedException e) {
      if (!timeout.hasHappened()) {
        throw e;
      }
    } finally {
      timeout.cancel();
    }
    return end - simulation.now();
  }

  public static boolean tryLock(ReentrantLock lock, long time, TimeUnit unit)
      throws InterruptedException {
    if (lock.tryLock()) {
      return true;
    }
    // Waits in the lock's own queue, and implements the timeout with an interrupt. A thread that
    // only polled the lock could starve while other threads keep taking the lock.
    Interruption timeout = new Interruption(Simulation.current(), unit.toNanos(time));
    try {
      lock.lockInterruptibly();
      return true;
    } catch (InterruptedException e) {
      if (timeout.hasHappened()) {
        return false;
      }
      throw e;
    } finally {
      timeout.cancel();
    }
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    Interruption timeout = new Interruption(Simulation.current(), unit.toNanos(time));
    try {
      latch.await();
      return true;
    } catch (InterruptedException e) {
      if (timeout.hasHappened()) {
        return false;
      }
      throw e;
    } finally {
      timeout.cancel();
    }
  }

  /**
   * A timer that interrupts the thread that created it after a given simulated time. It adds a
   * timeout to a blocking call of the JDK.
   */
  private static final class Interruption {
    private final Simulation.Event timer;
    private boolean happened;

    private Interruption(Simulation simulation, long nanos) {
      Thread thread = Thread.currentThread();
      this.timer =
          simulation.after(
              nanos,
              simulation.runningProcess(),
              () -> {
                happened = true;
                thread.interrupt();
              });
    }

    private boolean hasHappened() {
      return happened;
    }

    /**
     * Cancels the timer. If the timer has already fired, this method also clears the thread's
     * interrupt flag. The timer's interrupt leaves that flag set if the blocking call returned
     * normally instead of throwing {@code InterruptedException}.
     */
    private void cancel() {
      timer.cancel();
      if (happened) {
        var _ = Thread.interrupted();
      }
    }
  }

  // Futures, random numbers and dates

  public static <T> T get(CompletableFuture<T> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    Simulation simulation = Simulation.current();
    long end = simulation.now() + unit.toNanos(time);
    Thread thread = Thread.currentThread();
    var _ = future.whenComplete((result, e) -> LockSupport.unpark(thread));
    while (!future.isDone()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long left = end - simulation.now();
      if (left <= 0) {
        throw new TimeoutException();
      }
      simulation.parkNanos(left);
    }
    return future.get();
  }

  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long time, TimeUnit unit) {
    Simulation simulation = Simulation.current();
    SimulatedProcess process = simulation.runningProcess();
    Simulation.Event timer =
        simulation.after(
            unit.toNanos(time),
            process,
            () ->
                simulation.start(
                    process,
                    "timeout",
                    () -> {
                      var _ = future.completeExceptionally(new TimeoutException());
                    }));
    var _ = future.whenComplete((result, e) -> timer.cancel());
    return future;
  }

  public static int nextInt(ThreadLocalRandom unused, int until) {
    return Simulation.current().random().nextInt(until);
  }

  public static long nextLong(ThreadLocalRandom unused, long from, long until) {
    return Simulation.current().random().nextLong(from, until);
  }

  /**
   * Returns a UUID that is derived from the simulated clock, and is therefore not guaranteed to be
   * unique. This method takes no numbers from the simulation's random generator, so a call does not
   * change the other random choices of a run.
   */
  public static UUID randomUUID() {
    SplittableRandom bits = new SplittableRandom(nanoTime());
    return new UUID(bits.nextLong(), bits.nextLong());
  }

  public static LocalDateTime now(ZoneId unused) {
    return LocalDateTime.ofEpochSecond(0, 0, ZoneOffset.UTC)
        .plusNanos(Simulation.current().nanoTime());
  }

  // Files

  public static void force(AsynchronousFileChannel channel, boolean metadata) throws IOException {
    Simulation simulation = Simulation.current();
    simulation.disks().awaitSync(simulation);
    channel.force(metadata);
  }
}
