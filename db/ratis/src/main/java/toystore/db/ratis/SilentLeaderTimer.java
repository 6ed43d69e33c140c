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
 * Begins an election when the leader has been silent for the election timeout. Ratis 3.3.1 looks
 * only once in each timeout, so it notices a silent leader after up to twice that time.
 *
 * <p>Among equal logs, only the follower with the highest priority can win. It waits for the middle
 * of the range of timeouts, and the others for its end.
 *
 * <p>This timer also waits for the extra time of the member's {@link Patience}, unless the leader
 * refuses connections. Ratis begins no election while a follower has an outstanding operation, so
 * the timer counts as one for as long as it wants to decide.
 */
final class SilentLeaderTimer implements AutoCloseable {
  /** After a longer pause of this process, the leader's messages may only be unread. */
  private static final long MAX_OVERSLEEP_MS = 50;

  private final RaftServer.Division division;
  private final long minMs;
  private final long maxMs;
  private final Patience patience;
  private final PeriodicTask checks = PeriodicTask.interruptible("election-timer");
  private final Thread thread;

  /** Ratis's count of outstanding operations that includes this timer, or null. */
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
        // Pauses that follow each other must not put the decision off for ever.
        paused = TimeUnit.NANOSECONDS.toMillis(lateNanos) > MAX_OVERSLEEP_MS && !paused;
        sleepMs = paused ? MAX_OVERSLEEP_MS : checks.call(this::check, minMs);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      release();
    }
  }

  /** Returns the milliseconds until the next check. */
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
      long timeoutMs = leader != null && isNext(leader) ? (minMs + maxMs) / 2 : maxMs;
      long silentMs = ((Timestamp) field(follower, "lastRpcTime")).elapsedTimeMs();
      if (leader == null) {
        // The winner of an election gets the extra time for its first message. After that, the
        // random timeouts of Ratis keep two candidates apart.
        return silentMs < extraMs() ? hold(follower, minMs / 2) : minMs;
      }
      if (silentMs < timeoutMs) {
        return hold(follower, timeoutMs - silentMs);
      }
      if (silentMs < timeoutMs + extraMs()
          && !RatisTransport.of(division).connections().isRefused(leader)) {
        return hold(follower, MAX_OVERSLEEP_MS);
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

  /** Keeps Ratis from beginning an election until the next check, and returns the time until it. */
  private long hold(Object follower, long nextCheckMs) {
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
