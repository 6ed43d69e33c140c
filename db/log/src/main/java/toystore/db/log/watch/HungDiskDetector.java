package toystore.db.log.watch;

import java.io.Closeable;
import java.time.Duration;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;

/**
 * Notices that a write or a sync of a log does not end, for example because the disk hangs. Such a
 * member would neither serve nor end, and its followers or its leader could wait for it.
 *
 * <p>A thread that writes usually holds locks, which the other threads of the member need sooner or
 * later. This class uses its own thread and never waits without a limit.
 */
public final class HungDiskDetector implements Closeable {
  /** The usual duration of one check. Even a slow disk syncs much faster than all checks take. */
  public static final Duration CHECK_TIME = Duration.ofSeconds(1);

  /** The message for {@code LogListener.fatal} if the disk hangs. */
  public static final String FAILURE = "a write or a sync of the Raft log does not end";

  /** Several checks, because a process that was suspended misses at most one of them. */
  private static final int MAX_CHECKS = 15;

  /** The writes of one member to its log and to the file with its vote. */
  public interface LogWrites {
    /** Whether all writes and syncs that are in progress now end within this time. */
    boolean endWithin(Duration time) throws InterruptedException;

    /** Index up to which entries are durable. This method never blocks. */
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
   * @param patience adds checks, because the thread that writes may only be waiting for a core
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
    // The first comparison spares a healthy node from reading the load of the machine.
    while (failedChecks < MAX_CHECKS
        || failedChecks < MAX_CHECKS + patience.extraBeforeHalt().dividedBy(checkTime)) {
      boolean ended = checks.call(() -> writes.endWithin(checkTime), true);
      // On a slow disk under load, there may always be a write in progress. But then the number
      // of synced entries grows.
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
