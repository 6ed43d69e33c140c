package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.call;
import static toystore.db.ratis.RatisInternals.field;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.PeriodicTask;

/**
 * Begins an election when the leader has been silent for the election timeout. Ratis 3.3.1 checks
 * only once per timeout, so it can take twice the timeout to notice a silent leader.
 *
 * <p>If the followers have equal logs, only the follower with the highest priority can win an
 * election. That follower therefore goes first: its timeout is halfway between the minimum and the
 * maximum election timeout. The other followers wait for the maximum.
 *
 * <p>While machines are slow, this timer adds to the timeout the <i>extra time</i> that the
 * member's {@link Patience} computes, unless the leader refuses connections. Ratis must not begin
 * an election by itself during the longer wait. Ratis counts a follower's outstanding operations,
 * and begins no election while that counter is above 0. This timer therefore increments the counter
 * while it waits.
 */
final class SilentLeaderTimer implements AutoCloseable {
  /**
   * The longest normal oversleep of the timer's thread. A longer oversleep means that the process
   * was probably paused. The timer then postpones its check by this many milliseconds, because
   * messages from the leader may have arrived during the pause and still be unread.
   */
  private static final long MAX_OVERSLEEP_MS = 50;

  private final RaftServer.Division division;
  private final long minMs;
  private final long maxMs;
  private final Patience patience;
  private final PeriodicTask checks = PeriodicTask.interruptible("election-timer");
  private final Thread thread;

  /** Ratis's counter of outstanding operations if this timer has incremented it, otherwise null. */
  private @Nullable AtomicInteger held;

  private boolean sawLeader;

  SilentLeaderTimer(RaftServer.Division division, Duration min, Duration max) {
    this.division = division;
    this.minMs = min.toMillis();
    this.maxMs = max.toMillis();
    this.patience = RatisTransport.of(division).patience();
    this.thread = Thread.ofPlatform().daemon().name("election-timer").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      long sleepMs = minMs / 2;
      boolean paused = false;
      while (true) {
        long begunNanos = System.nanoTime();
        Thread.sleep(sleepMs);
        long lateNanos = System.nanoTime() - begunNanos - TimeUnit.MILLISECONDS.toNanos(sleepMs);
        patience.observeDelay(lateNanos);
        // Never postpone the check twice in a row, so that repeated pauses cannot delay an election
        // forever.
        paused = TimeUnit.NANOSECONDS.toMillis(lateNanos) > MAX_OVERSLEEP_MS && !paused;
        sleepMs = paused ? MAX_OVERSLEEP_MS : checks.call(this::check, minMs);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      release();
    }
  }

  /**
   * Begins an election if the leader has been silent for too long. Returns the milliseconds until
   * the next check.
   */
  private long check() {
    synchronized (division) {
      release();
      RaftPeerId leader = division.getInfo().getLeaderId();
      sawLeader |= leader != null;
      Optional<?> state = (Optional<?>) call(field(division, "role"), "getFollowerState");
      if (!sawLeader || state == null || state.isEmpty()) {
        return minMs;
      }
      Object follower = state.get();
      long timeoutMs = leader != null && isPreferredSuccessor(leader) ? (minMs + maxMs) / 2 : maxMs;
      long silentMs = ((Timestamp) field(follower, "lastRpcTime")).elapsedTimeMs();
      if (leader == null) {
        // No leader is known, so an election may be in progress. Block further elections for the
        // extra time, so that a slow winner can send its first message. After that, leave the next
        // election to Ratis, whose random timeouts keep two members from becoming candidates at the
        // same time.
        return silentMs < extraMs() ? blockElections(follower, minMs / 2) : minMs;
      }
      if (silentMs < timeoutMs) {
        return blockElections(follower, timeoutMs - silentMs);
      }
      if (silentMs < timeoutMs + extraMs()
          && !RatisTransport.of(division).connections().isRefused(leader)) {
        return blockElections(follower, MAX_OVERSLEEP_MS);
      }
      TimeDuration timeout = TimeDuration.valueOf(timeoutMs, TimeUnit.MILLISECONDS);
      if (Boolean.TRUE.equals(call(follower, "roleChangeChecking", timeout))) {
        var _ = call(division, "changeToCandidate", false);
      }
      return minMs;
    }
  }

  private long extraMs() {
    return TimeUnit.NANOSECONDS.toMillis(patience.extraNanos());
  }

  /**
   * Keeps Ratis from beginning an election until the next check. Returns {@code nextCheckMs}
   * unchanged.
   */
  private long blockElections(Object follower, long nextCheckMs) {
    held = (AtomicInteger) field(follower, "outstandingOp");
    held.incrementAndGet();
    return nextCheckMs;
  }

  private void release() {
    if (held != null) {
      held.decrementAndGet();
      held = null;
    }
  }

  private boolean isPreferredSuccessor(RaftPeerId leader) {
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
