package toystore.db.raft;

import java.io.Closeable;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogSettings;
import toystore.db.log.patience.Patience;
import toystore.db.raft.core.FollowerProgress;
import toystore.db.raft.core.Raft;

/**
 * Checks the timeouts of a member. A follower that has not heard from a leader for its election
 * timeout starts an election. A leader that has not heard from a majority steps down.
 */
final class ElectionTimer implements Closeable {
  private static final System.Logger LOG = System.getLogger(ElectionTimer.class.getName());

  /**
   * The time after its start during which this member assumes that the other members may still be
   * starting. Members that are started together usually open their ports within this time of each
   * other.
   */
  private static final long START_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The time between two pre-votes while the other members may still be starting. */
  private static final long START_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final MemberState member;
  private final Raft raft;
  private final ElectionCampaign campaign;
  private final RaftRpcHandler rpcHandler;
  private final long leaderTimeoutNanos;
  private final long stepDownNanos;
  private final long intervalNanos;
  private final long followerTimeoutNanos;
  private final Patience patience;
  private final Thread thread;
  private volatile boolean closed;

  // Only the timer's thread uses the fields below. waitedAfterPause is true if that thread skipped
  // its last check because it had woken late.

  private boolean waitedAfterPause;
  private long knownTerm;

  /**
   * The time at which the timer first saw the term {@code knownTerm}. Null if the term has not
   * changed since the member started.
   */
  private @Nullable Long termSeenAt;

  /** Creates a timer that has not started. */
  ElectionTimer(
      MemberState member,
      ElectionCampaign campaign,
      RaftRpcHandler rpcHandler,
      LogSettings settings) {
    this.member = member;
    this.raft = member.raft();
    this.campaign = campaign;
    this.rpcHandler = rpcHandler;
    this.leaderTimeoutNanos = settings.electionTimeoutMax().toNanos();
    this.stepDownNanos = settings.stepDownAfter().toNanos();
    this.intervalNanos = LeaderState.heartbeatNanos(settings);
    this.followerTimeoutNanos = settings.electionTimeoutMin().toNanos();
    this.patience = settings.patience();
    this.knownTerm = raft.term();
    this.thread = Thread.ofPlatform().daemon().name("raft-clock").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Makes the timer check all timeouts immediately. Does not block. */
  void wake() {
    if (!Thread.currentThread().equals(thread)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      long expected = System.nanoTime();
      long startNanos = expected;
      while (!closed) {
        long waitNanos = check(System.nanoTime() - expected);
        if (waitNanos <= 0) {
          boolean othersMayBeStarting = System.nanoTime() - startNanos < START_NANOS;
          if (campaign.runWithPreVote(othersMayBeStarting) == ElectionCampaign.NextAttempt.SOON) {
            LockSupport.parkNanos(START_RETRY_NANOS);
          }
          expected = System.nanoTime();
        } else {
          expected = System.nanoTime() + waitNanos;
          LockSupport.parkNanos(waitNanos);
        }
      }
    } catch (RuntimeException | Error e) {
      member.fail("the thread of the election timer has died", e);
    }
  }

  /**
   * Checks all timeouts once.
   *
   * @param lateNanos how much later than planned this thread has woken
   * @return nanoseconds until the next check, or 0 to start an election now
   */
  private long check(long lateNanos) {
    boolean processWasPaused = patience.isOverdue(lateNanos, stepDownNanos);
    patience.observeDelay(lateNanos);
    // If this thread has woken late, messages from the other members may have arrived but not been
    // read yet, so the timeouts could expire wrongly. Therefore skip this check and wait one more
    // interval. Do not skip it after a long pause (processWasPaused), which must make a leader step
    // down. Never skip twice in a row, or repeated delays could postpone the check forever.
    waitedAfterPause =
        lateNanos > Patience.HARMLESS_DELAY && !processWasPaused && !waitedAfterPause;
    if (waitedAfterPause) {
      return intervalNanos;
    }
    boolean busy = rpcHandler.reportIfBusy();
    LeaderState leader = member.leaderState();
    if (leader != null) {
      leader.closeOverdueConnections();
    }
    return member.decide(() -> {
      long now = System.nanoTime();
      if (raft.term() != knownTerm) {
        knownTerm = raft.term();
        termSeenAt = now;
      }
      if (raft.role() != Raft.Role.LEADER) {
        if (busy) {
          raft.postponeElection(now);
        }
        long left = raft.electionDeadline() - now;
        return left > 0
            ? Math.min(left, intervalNanos)
            : Math.clamp(patienceLeft(now), 0, intervalNanos / 2);
      }
      boolean alone = raft.members().size() == 1;
      if (!alone && (processWasPaused || !heardFromMajority(now))) {
        LOG.log(Level.INFO, "{0} does not hear from a majority and steps down", member.name());
        raft.stepDown(now, now + stepDownNanos);
      }
      return intervalNanos;
    });
  }

  /**
   * Returns how many more nanoseconds this member waits before it starts an election, although its
   * election timeout has passed. While machines are overloaded, {@link Patience} adds extra time to
   * the timeout, because the leader may only be slow.
   *
   * <p>The extended timeout begins with the leader's last message or with the last change of the
   * term, whichever is later. So a newly elected leader also gets the extra time to send its first
   * message. If this member has neither heard from a leader nor changed its term since it started,
   * it does not wait.
   */
  private long patienceLeft(long now) {
    long sinceLeader = raft.nanosSinceLeaderContact(now);
    long silence =
        Math.min(
            sinceLeader < 0 ? Long.MAX_VALUE : sinceLeader,
            termSeenAt == null ? Long.MAX_VALUE : now - termSeenAt);
    long extra = patience.extraNanos();
    return extra == 0 ? 0 : followerTimeoutNanos + extra - silence;
  }

  private boolean heardFromMajority(long now) {
    FollowerProgress followers = raft.followerProgress();
    return followers.heardFromMajority(now, leaderTimeoutNanos)
        || followers.heardFromMajority(now, leaderTimeoutNanos + patience.extraNanos());
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
