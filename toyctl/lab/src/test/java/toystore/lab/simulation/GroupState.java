package toystore.lab.simulation;

import java.util.Arrays;
import toystore.lab.simulation.LocalState.Field;

/**
 * The state of three members and of the network in an {@link ExhaustiveSearch}. The network still
 * contains every message that was ever sent, so each message can arrive late, again or never.
 *
 * <p>A leader can send a request at any time. So the network contains all requests that the leader
 * could have sent in its term, and its log of that term describes them. In the same way, a follower
 * that has acknowledged an entry could have acknowledged each earlier entry.
 */
final class GroupState {
  static final int MEMBERS = 3;
  static final int MAX_TERM = 3;

  /** The largest number of a member's state. The encoding has 20 bits for it. */
  static final int MAX_LOCAL_STATE = 0xfffff;

  /** The number of longs in an encoded state. */
  static final int WORDS = 1 + MAX_TERM;

  /** The three cyclic orders of the members, first as they are and then reversed. */
  private static final int[][] ORDERS = {
    {0, 1, 2}, {1, 2, 0}, {2, 0, 1}, {0, 2, 1}, {2, 1, 0}, {1, 0, 2}
  };

  private final LocalStates states;

  /** The number of each member's state in {@link LocalStates}. */
  final int[] local = new int[MEMBERS];

  int crashes;

  /** The longest log that any member has known to be committed. */
  int committed;

  /** What the network contains of one term. */
  static final class Term {
    /** The leader plus one, or zero. */
    int leader;

    int log;
    int commit;

    /** For each follower, the number of acknowledged entries. */
    final int[] matches = new int[MEMBERS];

    /** For each member, whether it is a candidate and its last log position, or zero. */
    final int[] candidates = new int[MEMBERS];

    /** For each candidate, the members that vote for it. */
    final int[] votes = new int[MEMBERS];

    void clearLeader() {
      leader = 0;
      log = 0;
      commit = 0;
      Arrays.fill(matches, 0);
    }

    private void copyFrom(Term other) {
      leader = other.leader;
      log = other.log;
      commit = other.commit;
      System.arraycopy(other.matches, 0, matches, 0, MEMBERS);
      System.arraycopy(other.candidates, 0, candidates, 0, MEMBERS);
      System.arraycopy(other.votes, 0, votes, 0, MEMBERS);
    }

    private long encode(int[] order) {
      long word = log | commit << 6;
      for (int i = 0; i < MEMBERS; i++) {
        int member = order[i];
        if (leader == member + 1) {
          word |= (i + 1L) << 8;
        }
        int voters = votes[member];
        for (int j = 0; j < MEMBERS; j++) {
          word |= (voters >>> order[j] & 1L) << (10 + MEMBERS * i + j);
        }
        word |= (long) matches[member] << (19 + 2 * i) | (long) candidates[member] << (25 + 4 * i);
      }
      return word;
    }

    private void decode(long word) {
      log = (int) word & 63;
      commit = (int) (word >>> 6) & 3;
      leader = (int) (word >>> 8) & 3;
      for (int i = 0; i < MEMBERS; i++) {
        votes[i] = (int) (word >>> (10 + MEMBERS * i)) & 7;
        matches[i] = (int) (word >>> (19 + 2 * i)) & 3;
        candidates[i] = (int) (word >>> (25 + 4 * i)) & 15;
      }
    }
  }

  private final Term[] terms = {new Term(), new Term(), new Term()};

  GroupState(LocalStates states) {
    this.states = states;
  }

  Term term(int term) {
    return terms[term - 1];
  }

  void copyFrom(GroupState other) {
    System.arraycopy(other.local, 0, local, 0, MEMBERS);
    crashes = other.crashes;
    committed = other.committed;
    for (int i = 0; i < MAX_TERM; i++) {
      terms[i].copyFrom(other.terms[i]);
    }
  }

  /** Encodes only the logs and the commit indexes of the members, without their names. */
  long describeLogs() {
    return Arrays.stream(local)
        .mapToLong(id -> states.state(id))
        .map(state -> (long) Field.LOG.of(state) << 2 | Field.COMMIT.of(state))
        .sorted()
        .reduce(0, (logs, log) -> logs << 8 | log);
  }

  void decode(long[] words, int offset) {
    long members = words[offset];
    for (int i = 0; i < MEMBERS; i++) {
      local[i] = (int) (members >>> (20 * i)) & MAX_LOCAL_STATE;
    }
    crashes = (int) (members >>> 60);
    for (int i = 0; i < MAX_TERM; i++) {
      terms[i].decode(words[offset + 1 + i]);
    }
    committed = (int) (words[offset + 1] >>> 40);
  }

  /**
   * Encodes this state. States that differ only in the names of the members have the same encoding:
   * of the encodings with all names, this is the smallest one. An id matters only for a pre-vote,
   * which the search replaces by elections at any time.
   */
  void encode(long[] words) {
    Arrays.fill(words, Long.MAX_VALUE);
    for (int i = 0; i < ORDERS.length; i++) {
      int[] order = ORDERS[i];
      long members = (long) crashes << 60;
      for (int j = 0; j < MEMBERS; j++) {
        int id = local[order[j]];
        members |= (long) (i < MEMBERS ? id : states.mirrored(id)) << (20 * j);
      }
      if (members <= words[0]) {
        encode(members, order, words);
      }
    }
  }

  private void encode(long members, int[] order, long[] words) {
    boolean smaller = members < words[0];
    words[0] = members;
    for (int i = 0; i < MAX_TERM; i++) {
      long word = terms[i].encode(order) | (i == 0 ? (long) committed << 40 : 0);
      if (!smaller && word > words[i + 1]) {
        return;
      }
      smaller |= word < words[i + 1];
      words[i + 1] = word;
    }
  }
}
