package toystore.node;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import toystore.db.log.threads.PeriodicTask;

/**
 * Resolves deadlocks of virtual threads: if no virtual thread can run any more, this class
 * temporarily adds carrier threads to the scheduler.
 *
 * <p>In JDK 25, a virtual thread keeps its carrier while it waits for a class that another thread
 * loads or initialises. The loading thread can itself wait for a lock that is handed to a virtual
 * thread without a carrier (JDK-8369019, JDK-8369238). On two cores, two virtual threads that wait
 * for the class occupy all carriers, and the process stops for ever.
 */
final class CarrierRescue {
  private static final System.Logger LOG = System.getLogger(CarrierRescue.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /**
   * How long a new virtual thread may wait to run before carriers are added. This is longer than a
   * thread waits for a carrier under peak load, and shorter than the time for which a commit may
   * stall.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /**
   * The number of carriers that one round adds. It is large, because each queued virtual thread may
   * also wait for the same class, and so occupy a new carrier.
   */
  private static final int MORE_CARRIERS = 200;

  /**
   * The maximum number of probes in one round. A probe is an empty virtual thread whose purpose is
   * to make the scheduler start a carrier. The scheduler starts a carrier only when a new task
   * finds its queue empty or fills that queue. Each probe is submitted from a new platform thread,
   * so the probes reach all queues of the scheduler. A few thousand probes fill one queue.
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
   * Starts a virtual thread, and adds carriers if it does not run within the given time. This
   * method needs no class from a jar, so the deadlock cannot block it.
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
      // A new carrier may run a recent probe before the threads that have waited longer. So only an
      // empty queue shows that there are enough carriers.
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
