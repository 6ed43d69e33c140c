package toystore.db.log.patience;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects that other members are slow, and reports the delays to this member's {@link Patience},
 * which then extends the timeouts. This covers the case that another member's machine is
 * overloaded.
 *
 * <p>The signs are long gaps between the heartbeats of a leader, long gaps between the responses of
 * a follower, and leaders that fall silent soon after their election. Thread-safe; times are in
 * nanoseconds.
 */
public final class MessageGaps {
  /**
   * The margin that distinguishes a slow peer from a peer that was down or cut off. If a gap
   * between two messages is longer than the election timeout, the current extra time of {@link
   * Patience} and this margin together, it counts as an outage and is not reported as a delay.
   */
  private static final long OUTAGE_MARGIN = Duration.ofSeconds(1).toNanos();

  /**
   * The duration below which a leadership counts as short. One silent leader may simply have
   * crashed. But if its successor also falls silent within this time, the machines are probably
   * slow, so the successor's silence is reported as a delay.
   */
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
   * Creates an observer that has seen no message yet.
   *
   * @param timeout the shortest election timeout; a leader sends two heartbeats in this time
   */
  public MessageGaps(Patience patience, Duration timeout) {
    this.patience = patience;
    this.timeout = timeout.toNanos();
  }

  /**
   * Records a message from a leader. The sender may also be a former leader, whose term has already
   * ended.
   */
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

  /** Records that a follower has responded to this member, which is the leader. */
  public synchronized void fromFollower(String follower, long term, long now) {
    fromPeer(follower, term, now);
    // Forget the last leader. This member receives no heartbeats while it leads, and that period
    // must not count as the silence of a leader.
    leaderTerm = -1;
  }

  private void fromPeer(String peer, long term, long now) {
    Message before = last.put(peer, new Message(term, now));
    long gap = before == null || before.term() != term ? 0 : now - before.at();
    if (gap > timeout && gap < timeout + OUTAGE_MARGIN + patience.extraNanos()) {
      patience.observeDelay(gap - timeout / 2);
    }
  }
}
