package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.call;
import static toystore.db.ratis.RatisInternals.field;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.DataQueue;
import toystore.db.log.watch.HungDiskDetector;

/**
 * Observes the disk writes of Ratis, so that {@link HungDiskDetector} can notice a disk that hangs.
 * Ratis writes and syncs entries on a thread of its own, and reports its progress as the flush
 * index. It writes the vote while it holds the monitor of the {@link RaftServer.Division}.
 */
final class RatisWrites implements HungDiskDetector.LogWrites {
  private static final long POLL_MS = 10;

  private final RaftServer.Division division;

  /**
   * Completes when the writes that were in progress at an earlier call of {@link #endWithin} have
   * finished.
   */
  private CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);

  RatisWrites(RaftServer.Division division) {
    this.division = division;
  }

  /**
   * Returns whether a write, a truncation or a deletion is queued for the thread that writes this
   * Raft log.
   */
  static boolean areQueued(RaftLog log) {
    return !((DataQueue<?>) field(field(log, "fileLogWorker"), "queue")).isEmpty();
  }

  /**
   * Resets Ratis's record of synced indexes to the current flush index, so that each later entry is
   * acknowledged only after it has been synced. Only the thread that writes the Raft log may call
   * this method.
   *
   * <p>Ratis reports an entry as written immediately if it has ever synced an entry with the same
   * index, even if that entry has since been truncated. It also regards index 0 as synced from the
   * start (RATIS-2906).
   */
  static void resetSyncedIndex(RaftLog log) {
    var _ =
        call(field(field(log, "fileLogWorker"), "writeTasks"), "updateIndex", log.getFlushIndex());
  }

  @Override
  public boolean endWithin(Duration time) throws InterruptedException {
    if (ended.isDone()) {
      CompletableFuture<Void> next = new CompletableFuture<>();
      // Each step of awaitEnd can block forever, so it runs on a separate thread that is never
      // joined. This must be a platform thread. A virtual thread could wait for a carrier thread
      // for so long that the disk would seem to hang.
      Thread.ofPlatform().daemon().name("ratis-disk-probe").start(() -> awaitEnd(next));
      ended = next;
    }
    try {
      ended.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    } catch (ExecutionException _) {
      // The log is closed or has failed, which RatisMonitor reports.
      return true;
    }
  }

  private void awaitEnd(CompletableFuture<Void> result) {
    try {
      synchronized (division) {
        // Acquiring the monitor is enough: it shows that no write of the vote is in progress.
      }
      RaftLog log = division.getRaftLog();
      // Read the last index again in each iteration, because a new leader may replace the last
      // entries.
      while (log.getFlushIndex() < lastIndex(log)) {
        Thread.sleep(POLL_MS);
      }
      result.complete(null);
    } catch (InterruptedException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  private static long lastIndex(RaftLog log) {
    TermIndex last = log.getLastEntryTermIndex();
    return last == null ? -1 : last.getIndex();
  }

  @Override
  public long syncedIndex() {
    return division.getRaftLog().getFlushIndex();
  }
}
