package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.call;
import static toystore.db.ratis.RatisInternals.field;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;

/**
 * Begins an election when the leader has been silent for the election timeout. Ratis 3.3.0 looks
 * only once in each timeout, so it notices a silent leader after up to twice that time.
 *
 * <p>Among equal logs, only the follower with the highest priority can win. It waits for the middle
 * of the range of timeouts, and the others for its end.
 */
final class SilentLeaderTimer implements AutoCloseable {
  /** After a longer pause of this process, the leader's messages may only be unread. */
  private static final long MAX_OVERSLEEP_MS = 50;

  private final RaftServer.Division division;
  private final long minMs;
  private final long maxMs;
  private final Thread thread;

  SilentLeaderTimer(RaftServer.Division division, Duration min, Duration max) {
    this.division = division;
    this.minMs = min.toMillis();
    this.maxMs = max.toMillis();
    this.thread = Thread.ofPlatform().daemon().name("election-timer").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      long sleepMs = minMs;
      while (true) {
        long begunNanos = System.nanoTime();
        Thread.sleep(sleepMs);
        boolean paused =
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos)
                > sleepMs + MAX_OVERSLEEP_MS;
        sleepMs = paused ? MAX_OVERSLEEP_MS : check();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the milliseconds until the next check. */
  private long check() {
    synchronized (division) {
      RaftPeerId leader = division.getInfo().getLeaderId();
      Optional<?> follower = (Optional<?>) call(field(division, "role"), "getFollowerState");
      if (leader == null || follower == null || follower.isEmpty()) {
        return minMs;
      }
      long timeoutMs = isNext(leader) ? (minMs + maxMs) / 2 : maxMs;
      long silentMs = ((Timestamp) field(follower.get(), "lastRpcTime")).elapsedTimeMs();
      if (silentMs < timeoutMs) {
        return timeoutMs - silentMs;
      }
      TimeDuration timeout = TimeDuration.valueOf(timeoutMs, TimeUnit.MILLISECONDS);
      if (Boolean.TRUE.equals(call(follower.get(), "roleChangeChecking", timeout))) {
        var _ = call(division, "changeToCandidate", false);
      }
      return minMs;
    }
  }

  private boolean isNext(RaftPeerId leader) {
    return division.getRaftConf().getCurrentPeers().stream()
        .filter(peer -> !peer.getId().equals(leader))
        .max(Comparator.comparingInt(RaftPeer::getPriority))
        .filter(peer -> peer.getId().equals(division.getId()))
        .isPresent();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
