package toystore.db.raft.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reads for which a leader must confirm that it still leads (ReadIndex, Ongaro's thesis §6.4),
 * during one term of this leader. Each read starts a numbered <i>round</i>. A round ends when a
 * majority of the group, including the leader, has responded to requests that were sent after the
 * round started.
 *
 * <p>When a round ends, the commit index from the start of the round is safe to read at, for these
 * reasons:
 *
 * <ol>
 *   <li>A follower that responds in the leader's term has not voted in a later term yet.
 *   <li>A leader of a later term needs the vote of at least one member of the responding majority.
 *       So no later leader had been elected, or had committed an entry, when the round started.
 *   <li>This leader must have committed an entry of its own term before it starts the first round.
 *       So its commit index covers all entries that were committed before the round started.
 * </ol>
 *
 * <p>For a read on a follower, the follower asks the leader for such a confirmed commit index.
 *
 * @param <R> the caller's object for one read, which this class returns when the read's round has
 *     ended
 */
public final class ReadRounds<R> {
  private record Waiting<R>(long round, R read) {}

  private int responsesNeeded;

  /** The voting members. Only their responses count toward a majority. */
  private MemberList members;

  private final Deque<Waiting<R>> waiting = new ArrayDeque<>();

  /**
   * For each follower, the highest round that the follower has confirmed. A response confirms the
   * round that was the latest round when its request was sent, and all earlier rounds.
   */
  private final Map<String, Long> answered = new HashMap<>();

  private long latest;

  /** Creates the instance for a newly elected leader of a group with these members. */
  public ReadRounds(MemberList members, String leader) {
    this.members = members;
    this.responsesNeeded = responsesNeeded(members, leader);
  }

  private static int responsesNeeded(MemberList members, String leader) {
    return members.size() / 2 + (members.contains(leader) ? 0 : 1);
  }

  /**
   * Adapts the rounds to a changed list of members.
   *
   * @return the reads whose rounds have ended, because fewer responses are needed now
   */
  public List<R> membersChanged(MemberList changed, String leader) {
    members = changed;
    answered.keySet().removeIf(follower -> !changed.contains(follower));
    responsesNeeded = responsesNeeded(changed, leader);
    return removeEnded();
  }

  /**
   * Returns whether the leader and this follower together are a majority. A read on the follower
   * then needs no round. The follower's request for the commit index is itself the confirmation,
   * because the follower was still in the leader's term when it asked.
   */
  public boolean isMajorityWith(String follower) {
    return responsesNeeded <= 1 && members.contains(follower);
  }

  /** Starts a round that no read waits for, so that each follower gets a request soon. */
  public void start() {
    latest++;
  }

  /**
   * Starts a round for a read.
   *
   * @return a list with this read if the group has no followers, because the round then ends at
   *     once; otherwise an empty list
   */
  public List<R> start(R read) {
    start();
    waiting.add(new Waiting<>(latest, read));
    return responsesNeeded == 0 ? removeEnded() : List.of();
  }

  /**
   * Returns the number of the latest round. The response to a request that is sent now confirms
   * this round and all earlier rounds.
   */
  public long latest() {
    return latest;
  }

  /**
   * Handles a response that a follower has sent in the leader's term.
   *
   * @param round the latest round when the request was sent
   * @return the reads whose rounds have ended
   */
  public List<R> handleResponse(String follower, long round) {
    if (waiting.isEmpty() || !members.contains(follower)) {
      // No read is waiting, or the sender is not a voting member. The response need not be stored:
      // each later read starts a later round, which this response cannot confirm.
      return List.of();
    }
    answered.merge(follower, round, Math::max);
    return removeEnded();
  }

  private List<R> removeEnded() {
    long lastEnded = lastEndedRound();
    List<R> ended = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.element().round() <= lastEnded) {
      ended.add(waiting.remove().read());
    }
    return ended;
  }

  private long lastEndedRound() {
    return responsesNeeded == 0
        ? latest
        : answered.values().stream()
            .sorted(Comparator.reverseOrder())
            .skip(responsesNeeded - 1L)
            .findFirst()
            .orElse(-1L);
  }

  /** Removes and returns the reads whose rounds have not ended. */
  public List<R> removeAll() {
    List<R> removed = waiting.stream().map(Waiting::read).toList();
    waiting.clear();
    return removed;
  }
}
