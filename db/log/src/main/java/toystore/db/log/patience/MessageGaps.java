package toystore.db.log.patience;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells a member's {@link Patience} about late heartbeats, late responses, and leaders that did not
 * last. This covers a busy machine on the other side. Thread-safe; times are in nanoseconds.
 */
public final class MessageGaps {
  /** A peer that was silent for longer, beyond the extra time, was away rather than slow. */
  private static final long AWAY = Duration.ofSeconds(1).toNanos();

  /** A leader that falls silent so soon after it has replaced a silent one did not last. */
  private static final long SHORT_TERM = Duration.ofSeconds(15).toNanos();

  private record Message(long term, long at) {}

  private final Patience patience;
  private final long timeout;
  private final Map<String, Message> last = new HashMap<>();

  private long leaderTerm = -1;
  private long leaderHeardAt;
  private long leaderSince;
  private boolean replacedSilentLeader;

  /**
   * Creates an observer.
   *
   * @param timeout the shortest election timeout; a leader sends twice in this time
   */
  public MessageGaps(Patience patience, Duration timeout) {
    this.patience = patience;
    this.timeout = timeout.toNanos();
  }

  /** Notes a message of a leader, also of one that has been replaced in the meantime. */
  public synchronized void fromLeader(String leader, long term, long now) {
    fromPeer(leader, term, now);
    if (term > leaderTerm) {
      long silence = now - leaderHeardAt;
      boolean silent = leaderTerm >= 0 && silence >= timeout;
      if (silent && replacedSilentLeader && leaderHeardAt - leaderSince < SHORT_TERM) {
        patience.observeDelay(silence);
      }
      replacedSilentLeader = silent;
      leaderSince = now;
      leaderTerm = term;
    }
    if (term == leaderTerm) {
      leaderHeardAt = now;
    }
  }

  /** Notes the response of a follower to this leader. */
  public synchronized void fromFollower(String follower, long term, long now) {
    fromPeer(follower, term, now);
    // This member leads, so the time until it hears from a leader again is no silence.
    leaderTerm = -1;
  }

  private void fromPeer(String peer, long term, long now) {
    Message before = last.put(peer, new Message(term, now));
    long gap = before == null || before.term() != term ? 0 : now - before.at();
    if (gap > timeout && gap < timeout + AWAY + patience.extraNanos()) {
      patience.observeDelay(gap - timeout / 2);
    }
  }
}
