package toystore.node;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import toystore.db.log.threads.PeriodicTask;

/**
 * Adds carriers for a moment if no virtual thread runs any more.
 *
 * <p>In JDK 25, a virtual thread keeps its carrier while it waits for a class that another thread
 * loads or initialises. That thread can in turn wait for a lock which goes to a virtual thread
 * without a carrier (JDK-8369019, JDK-8369238). On two cores, two such waits stop the process for
 * ever.
 */
final class CarrierRescue {
  private static final System.Logger LOG = System.getLogger(CarrierRescue.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Longer than a thread waits for its turn in a rush, and shorter than a commit may stall. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Each thread in the queue may wait for the class too, so each round adds this many. */
  private static final int MORE_CARRIERS = 200;

  /**
   * The scheduler starts a carrier only for a task that finds its queue empty, or fills it. Probes
   * from new threads reach all its queues, and a few thousand fill one.
   */
  private static final int MOST_PROBES = 50_000;

  /** The scheduler refuses a higher parallelism. */
  private static final int MOST_CARRIERS = 32_767;

  private CarrierRescue() {}

  static void start() {
    PeriodicTask.named("carrier-rescue")
        .start(Thread.ofPlatform(), Duration.ZERO, () -> INTERVAL, () -> check(PATIENCE));
  }

  /** Waits until a new virtual thread has run. This thread needs no class from a jar for that. */
  static void check(Duration patience) throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    Thread.startVirtualThread(ran::countDown);
    if (ran.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
      return;
    }
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    try {
      // Logging can wait for the same class or lock as the virtual threads.
      Thread.ofPlatform().daemon().start(() -> warn(patience));
      // A new carrier may take a late probe first, so only an empty queue shows that there are
      // enough.
      do {
        addCarriers(scheduler);
        Thread.sleep(patience.dividedBy(10));
      } while (scheduler.getQueuedVirtualThreadCount() > 0);
      // The class may need further virtual threads before it lets the waiting ones go.
      Thread.sleep(patience);
    } catch (OutOfMemoryError _) {
      // No thread can be started now, so the next check tries again.
    } finally {
      scheduler.setParallelism(usual);
    }
  }

  private static void addCarriers(VirtualThreadSchedulerMXBean scheduler)
      throws InterruptedException {
    int wanted = Math.min(scheduler.getMountedVirtualThreadCount() + MORE_CARRIERS, MOST_CARRIERS);
    scheduler.setParallelism(wanted);
    for (int i = 0; i < MOST_PROBES; i++) {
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
