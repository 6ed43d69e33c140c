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
 * in one term of this leader. Each read starts a round. A round ends when a majority of the group,
 * including the leader, has responded to requests that were sent after the round started.
 *
 * <p>A follower that responds in the leader's term has not voted in a later term yet. A leader of a
 * later term needs the vote of at least one of these members. So no such leader was elected before
 * the round started, and it has committed nothing by then. The leader must have committed an entry
 * of its own term before it starts the first round. Then its commit index covers all entries that
 * were committed before the round started.
 *
 * <p>A follower asks the leader for this index.
 *
 * @param <R> what the caller needs to complete a read
 */
public final class ReadRounds<R> {
  private record Waiting<R>(long round, R read) {}

  private int responsesNeeded;

  /** The members that count. */
  private MemberList members;

  private final Deque<Waiting<R>> waiting = new ArrayDeque<>();

  /** For each follower, the latest round when the last request was sent that it has answered. */
  private final Map<String, Long> answered = new HashMap<>();

  private long latest;

  /** Creates the reads of a new leader in a group with these members. */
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
   * Whether the leader and this follower are a majority. A read on the follower then needs no
   * round: the follower was still in the leader's term when it asked for the commit index.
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
   * @return the read if its round has ended already, because the group has no followers
   */
  public List<R> start(R read) {
    start();
    waiting.add(new Waiting<>(latest, read));
    return responsesNeeded == 0 ? removeEnded() : List.of();
  }

  /** The latest round. A request that is sent now counts for this round and all earlier ones. */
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
      // Each later read starts a later round, for which this response does not count.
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
