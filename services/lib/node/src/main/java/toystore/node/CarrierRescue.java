package toystore.node;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import toystore.db.log.threads.Daemons;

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

  /** Each thread in the queue may be one more that waits for the class. */
  private static final int MORE_CARRIERS = 200;

  /**
   * The scheduler starts a carrier only for a task that finds its queue empty, or fills it. Probes
   * from new threads reach all its queues, and a few thousand fill one.
   */
  private static final int MOST_PROBES = 50_000;

  private CarrierRescue() {}

  static void start() {
    Daemons.platform("carrier-rescue", CarrierRescue::run).start();
  }

  private static void run() throws InterruptedException {
    while (true) {
      check(PATIENCE);
      Thread.sleep(INTERVAL);
    }
  }

  /** Waits until a new virtual thread has run. Until then, it needs no class from a jar. */
  static void check(Duration patience) throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    Runnable probe = ran::countDown;
    Runnable submit = () -> Thread.startVirtualThread(probe);
    submit.run();
    if (ran.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
      return;
    }
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    scheduler.setParallelism(usual + MORE_CARRIERS);
    try {
      for (int i = 0; i < MOST_PROBES && scheduler.getQueuedVirtualThreadCount() > 0; i++) {
        Thread.ofPlatform().start(submit).join();
      }
      ran.await();
    } catch (OutOfMemoryError _) {
      // No thread can be started now, so the next check tries again.
      return;
    } finally {
      scheduler.setParallelism(usual);
    }
    LOG.log(
        Level.WARNING,
        "no request could run for {0} s, so the process used more threads for a moment",
        patience.toSeconds());
  }
}
