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
 * The writes of Ratis. Ratis writes and syncs entries on a thread of its own, and reports how far
 * it has come. It writes the vote while it holds the monitor of the {@link RaftServer.Division}.
 */
final class RatisWrites implements HungDiskDetector.LogWrites {
  private static final long POLL_MS = 10;

  private final RaftServer.Division division;

  /** Completes when the writes that an earlier call has found have ended. */
  private CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);

  RatisWrites(RaftServer.Division division) {
    this.division = division;
  }

  /** Whether a write, a truncation or a deletion waits for the thread that writes this log. */
  static boolean areQueued(RaftLog log) {
    return !((DataQueue<?>) field(field(log, "fileLogWorker"), "queue")).isEmpty();
  }

  /**
   * Makes each further entry wait for its own sync. Ratis reports an entry as written at once if it
   * has ever synced that index, even if it has removed that entry since, and it takes index 0 for
   * synced from the start (RATIS-2906). Only the thread that writes the log may call this method.
   */
  static void forgetEarlierSyncs(RaftLog log) {
    var _ =
        call(field(field(log, "fileLogWorker"), "writeTasks"), "updateIndex", log.getFlushIndex());
  }

  @Override
  public boolean endWithin(Duration time) throws InterruptedException {
    if (ended.isDone()) {
      CompletableFuture<Void> next = new CompletableFuture<>();
      // Each of these steps can block forever, so they need a thread that nobody waits for.
      // A virtual one could wait behind others for so long that the disk would seem to hang.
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
        // No vote is being written.
      }
      RaftLog log = division.getRaftLog();
      // The last entry can change, because a new leader may replace it.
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
