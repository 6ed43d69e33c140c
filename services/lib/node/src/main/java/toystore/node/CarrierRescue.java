package toystore.node;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import toystore.db.log.threads.PeriodicTask;

/**
 * Resolves deadlocks of virtual threads. A carrier is a platform thread on which the JDK's
 * scheduler runs virtual threads. If no virtual thread can run any more, this class temporarily
 * adds carriers to the scheduler.
 *
 * <p>In JDK 25, a virtual thread keeps its carrier while it waits for a class that another thread
 * loads or initialises. The loading thread may itself wait for a lock. If the next owner of that
 * lock is a virtual thread, it needs a free carrier to run and release the lock (JDK-8369019,
 * JDK-8369238). On two cores, two virtual threads that wait for the class occupy all carriers, and
 * the process then hangs for ever.
 */
final class CarrierRescue {
  private static final System.Logger LOG = System.getLogger(CarrierRescue.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /**
   * How long a new virtual thread may wait to run before carriers are added. This is longer than a
   * thread waits for a carrier under peak load. It is shorter than the time after which a Raft
   * leader that commits nothing halts.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /**
   * The number of carriers that one call of {@link #addCarriers} adds. It is large, because each
   * queued virtual thread that gets a new carrier may also block on the class that is being loaded,
   * and so occupy that carrier.
   */
  private static final int MORE_CARRIERS = 200;

  /**
   * The maximum number of probes that one call of {@link #addCarriers} starts. A probe is a virtual
   * thread that does nothing, and only serves to make the scheduler start a carrier.
   *
   * <p>Raising the parallelism starts no carrier by itself. The scheduler has several task queues,
   * and starts a carrier only when a task is added to an empty queue or makes a queue full. It
   * chooses the queue by the thread that submits the task. So each probe is submitted from a new
   * platform thread, which spreads the probes over all queues. The maximum is high, because it
   * takes a few thousand probes to fill one queue.
   */
  private static final int MAX_PROBES = 50_000;

  /** The highest parallelism that the JDK's scheduler accepts. */
  private static final int MAX_CARRIERS = 32_767;

  private CarrierRescue() {}

  static void start() {
    PeriodicTask.named("carrier-rescue")
        .start(Thread.ofPlatform(), Duration.ZERO, () -> INTERVAL, () -> check(PATIENCE));
  }

  /**
   * Starts a virtual thread, and adds carriers if that thread does not run within the given time.
   * This method loads no class from a jar, so a deadlock in class loading cannot block it.
   */
  static void check(Duration patience) throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    Thread.startVirtualThread(ran::countDown);
    if (ran.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
      return;
    }
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    try {
      // Another thread logs the warning, because logging can block on the same class or lock as the
      // virtual threads.
      Thread.ofPlatform().daemon().start(() -> warn(patience));
      // Add carriers until no virtual thread is queued. It is not enough that a newly started
      // virtual thread runs, because a new carrier may run it before the threads that have waited
      // longer.
      do {
        addCarriers(scheduler);
        Thread.sleep(patience.dividedBy(10));
      } while (scheduler.getQueuedVirtualThreadCount() > 0);
      // Keep the additional carriers for a while. Further virtual threads may have to run before
      // the class is initialised and the threads that wait for it can continue.
      Thread.sleep(patience);
    } catch (OutOfMemoryError _) {
      // No thread can be started now, so the next check tries again.
    } finally {
      scheduler.setParallelism(usual);
    }
  }

  private static void addCarriers(VirtualThreadSchedulerMXBean scheduler)
      throws InterruptedException {
    int wanted = Math.min(scheduler.getMountedVirtualThreadCount() + MORE_CARRIERS, MAX_CARRIERS);
    scheduler.setParallelism(wanted);
    for (int i = 0; i < MAX_PROBES; i++) {
      if (scheduler.getQueuedVirtualThreadCount() == 0
          || scheduler.getMountedVirtualThreadCount() >= wanted) {
        return;
      }
      Thread.ofPlatform().start(() -> Thread.startVirtualThread(() -> {})).join();
    }
  }

  private static void warn(Duration patience) {
    LOG.log(
        Level.WARNING,
        "no request could run for {0} s, so the process uses more threads for a moment",
        patience.toSeconds());
  }
}
