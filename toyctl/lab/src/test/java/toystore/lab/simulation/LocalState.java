package toystore.lab.simulation;

import java.util.List;
import java.util.stream.IntStream;
import toystore.db.raft.core.EntryLog;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.Raft;

/**
 * Encodes the state of one member in the {@link ExhaustiveSearch} as a number. The encoding
 * contains everything on which the later decisions of {@link Raft} depend. It omits clocks, because
 * the search lets each timeout expire at any time.
 *
 * <p>A member calls itself 0, the next member 1 and the previous member 2. So all members have the
 * same states. The encoding contains indexes plus one, so that the index of an empty log is zero. A
 * log is encoded as the terms of its entries: in one term, only one leader creates entries.
 */
final class LocalState {
  static final int MAX_ENTRIES = 3;

  /** The values of {@link Field#ROLE}. */
  static final int FOLLOWER = 0;

  static final int CANDIDATE = 1;
  static final int LEADER = 2;

  /** The parts of the encoding. */
  enum Field {
    TERM(0),
    /** Zero if the member has not voted, else the name of the candidate plus one. */
    VOTE(2),
    ROLE(4),
    LOG(6, 2 * MAX_ENTRIES),
    SYNCED(12),
    REPORTED(14),
    COMMIT(16),
    /** On a leader, the entries that the next member has acknowledged, if they matter. */
    MATCH_OF_NEXT(18),
    MATCH_OF_PREVIOUS(20),
    /** The term of a request whose entries are not synced yet, or zero. */
    REQUEST_TERM(22),
    REQUEST_MATCH(24),
    REQUEST_COMMIT(26);

    private final int shift;
    private final int mask;

    Field(int shift) {
      this(shift, 2);
    }

    Field(int shift, int bits) {
      this.shift = shift;
      this.mask = (1 << bits) - 1;
    }

    int of(long state) {
      return (int) (state >>> shift) & mask;
    }

    long replace(long state, long value) {
      return (state & ~encode(mask)) | encode(value);
    }

    long encode(long value) {
      if (value < 0 || value > mask) {
        throw new AssertionError(this + " cannot be " + value);
      }
      return value << shift;
    }
  }

  private LocalState() {}

  static int role(Raft.Role role) {
    return switch (role) {
      case FOLLOWER -> FOLLOWER;
      case CANDIDATE -> CANDIDATE;
      case LEADER -> LEADER;
    };
  }

  /** The number of entries in an encoded log. */
  static int length(int log) {
    return (Integer.SIZE - Integer.numberOfLeadingZeros(log) + 1) / 2;
  }

  /** The term of the entry at this index in an encoded log; zero if there is none. */
  static int termAt(int log, int index) {
    return index < 0 ? 0 : (log >>> (2 * index)) & 3;
  }

  /** The first entries of an encoded log. */
  static int prefix(int log, int length) {
    return log & ((1 << (2 * length)) - 1);
  }

  static int encodeLog(EntryLog log) {
    int encoded = 0;
    for (int i = 0; i <= log.lastIndex(); i++) {
      encoded |= (int) log.termAt(i) << (2 * i);
    }
    return encoded;
  }

  /**
   * The entries of an encoded log in this range. All commands are empty: no decision reads them.
   */
  static List<LogEntry> entries(int log, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> ENTRIES[termAt(log, i)][i]).toList();
  }

  private static final LogEntry[][] ENTRIES = new LogEntry[4][MAX_ENTRIES];

  static {
    for (int term = 0; term < 4; term++) {
      for (int index = 0; index < MAX_ENTRIES; index++) {
        ENTRIES[term][index] = LogEntry.of(term, index, new byte[0]);
      }
    }
  }

  /** Exchanges the names of the next and the previous member. */
  static int mirrorName(int name) {
    return name == 0 ? 0 : 3 - name;
  }

  /** The state of the same member after the next and the previous member have exchanged names. */
  static long mirrored(long state) {
    int vote = Field.VOTE.of(state);
    return Field.VOTE.replace(
        Field.MATCH_OF_NEXT.replace(
            Field.MATCH_OF_PREVIOUS.replace(state, Field.MATCH_OF_NEXT.of(state)),
            Field.MATCH_OF_PREVIOUS.of(state)),
        vote == 0 ? 0 : mirrorName(vote - 1) + 1);
  }

  /**
   * The state after a crash and a restart.
   *
   * @param entries the number of entries that the log still contains
   * @param committed the number of entries whose changes the state machine still contains
   */
  static long restarted(long state, int entries, int committed, boolean forgetsVote) {
    return Field.TERM.encode(Field.TERM.of(state))
        | Field.VOTE.encode(forgetsVote ? 0 : Field.VOTE.of(state))
        | Field.LOG.encode(prefix(Field.LOG.of(state), entries))
        | Field.SYNCED.encode(entries)
        | Field.REPORTED.encode(entries)
        | Field.COMMIT.encode(committed);
  }
}
