package toystore.db.log.watch;

import java.io.Closeable;
import java.time.Duration;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;

/**
 * Detects that a write or a sync of the Raft log never returns, for example because the disk hangs.
 * Without this detector, the member would keep running but do no work, and its followers or its
 * leader could keep waiting for it.
 *
 * <p>The hanging thread usually holds locks, so sooner or later the other threads of the member
 * block too. Therefore the detector has its own thread, and each of its waits has a time limit.
 */
public final class HungDiskDetector implements Closeable {
  /**
   * The default time for which one check waits for the writes in progress. The disk counts as hung
   * only after {@link #MAX_CHECKS} consecutive checks have failed. Even a slow disk syncs in much
   * less time than these checks take together.
   */
  public static final Duration CHECK_TIME = Duration.ofSeconds(1);

  /** The message for {@code LogListener.fatal} if the disk hangs. */
  public static final String FAILURE = "a write or a sync of the Raft log does not end";

  /**
   * The number of consecutive failed checks after which the disk counts as hung. The detector makes
   * several short checks instead of one long wait, so that a suspension of the process makes at
   * most one check fail.
   */
  private static final int MAX_CHECKS = 15;

  /** The writes of one member to its log and to the file with its vote. */
  public interface LogWrites {
    /**
     * Waits up to the given time for the writes and syncs that are in progress, and returns whether
     * all of them have finished.
     */
    boolean endWithin(Duration time) throws InterruptedException;

    /** Returns the index up to which entries are durable. This method never blocks. */
    long syncedIndex();
  }

  private final LogWrites writes;
  private final Duration checkTime;
  private final Patience patience;
  private final Runnable onHang;
  private final PeriodicTask checks = PeriodicTask.interruptible("raft-disk-watch");
  private final Thread thread;

  /**
   * Creates a detector that has not started.
   *
   * @param checkTime the duration of one check
   * @param patience raises the number of allowed failed checks while the machine is overloaded,
   *     because the writing thread may then only be waiting for a CPU core
   * @param onHang called once if the disk hangs; must make the member fail
   */
  public HungDiskDetector(
      LogWrites writes, Duration checkTime, Patience patience, Runnable onHang) {
    this.writes = writes;
    this.checkTime = checkTime;
    this.patience = patience;
    this.onHang = onHang;
    this.thread = Daemons.platform("raft-disk-watch", this::run);
  }

  public void start() {
    thread.start();
  }

  private void run() throws InterruptedException {
    int failedChecks = 0;
    long syncedBefore = writes.syncedIndex();
    // The first comparison does not change the result. It only avoids calling patience, which reads
    // the machine's load, at each check of a healthy node.
    while (failedChecks < MAX_CHECKS
        || failedChecks < MAX_CHECKS + patience.extraBeforeHalt().dividedBy(checkTime)) {
      boolean ended = checks.call(() -> writes.endWithin(checkTime), true);
      // On a slow disk under load, there may always be a write in progress. So a check also passes
      // if the synced index has advanced.
      long synced = writes.syncedIndex();
      failedChecks = ended || synced != syncedBefore ? 0 : failedChecks + 1;
      syncedBefore = synced;
      if (ended) {
        Thread.sleep(checkTime);
      }
    }
    onHang.run();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
