package toystore.db.raft.core;

import java.util.ArrayList;
import java.util.List;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.log.InMemoryEntryLog;

/** The second of three members, in term 3, with its log and its votes in memory. */
abstract class RaftFixture {
  static final long MIN_TIMEOUT = 100;
  static final long TIMEOUT = 150;
  static final Member LOW = new Member("member-1", 1, "nowhere", 1);
  static final Member SELF = new Member("member-2", 2, "nowhere", 2);
  static final Member HIGH = new Member("member-3", 3, "nowhere", 3);
  static final LogPosition LONGER_LOG = new LogPosition(3, 900);

  final InMemoryEntryLog log = new InMemoryEntryLog();
  final List<PersistentState> stored = new ArrayList<>();
  Raft raft = start(-1);

  /** Starts the member anew, with the present log. */
  final Raft start(long committed) {
    return new Raft(
        SELF,
        List.of(LOW, SELF, HIGH),
        log,
        new PersistentState(3, null),
        stored::add,
        new ElectionTimeout(MIN_TIMEOUT, () -> TIMEOUT),
        committed,
        TIMEOUT);
  }

  static LogEntry entry(long term, long index) {
    return LogEntry.of(term, index, new byte[] {1});
  }

  static AppendEntries append(
      long term, LogPosition prevLog, long leaderCommit, LogEntry... entries) {
    return new AppendEntries(HIGH.name(), term, prevLog, leaderCommit, List.of(entries));
  }
}
