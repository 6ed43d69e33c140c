package toystore.db.raft.core;

import java.util.ArrayList;
import java.util.List;

/** Makes the uncommitted end of a follower's log agree with the leader's log (Raft §5.3). */
final class LogMatching {
  private LogMatching() {}

  /**
   * Returns whether the request conflicts with an entry that the follower knows to be committed, by
   * giving another term for that entry's index. A correct leader of the current term never sends
   * such a request (§5.4.3).
   */
  static boolean contradictsCommitted(EntryLog log, long commitIndex, AppendEntries request) {
    if (contradictsCommitted(
        log, commitIndex, request.prevLog().term(), request.prevLog().index())) {
      return true;
    }
    for (LogEntry entry : request.entries()) {
      if (entry.index() > commitIndex) {
        return false;
      }
      if (contradictsCommitted(log, commitIndex, entry.term(), entry.index())) {
        return true;
      }
    }
    return false;
  }

  private static boolean contradictsCommitted(
      EntryLog log, long commitIndex, long term, long index) {
    return index <= commitIndex && index >= log.base().index() && log.termAt(index) != term;
  }

  /**
   * Finds the first entry in the follower's log that conflicts with the leader's entries, and
   * removes that entry and all later entries.
   *
   * @return those of the leader's entries that the follower's log lacks after the removal
   */
  static List<LogEntry> removeConflictsAndFindMissing(
      EntryLog log, long commitIndex, List<LogEntry> entries) {
    List<LogEntry> missing = new ArrayList<>();
    for (LogEntry entry : entries) {
      if (!missing.isEmpty()) {
        missing.add(entry);
      } else if (entry.index() > commitIndex) {
        if (entry.index() <= log.lastIndex() && log.termAt(entry.index()) != entry.term()) {
          log.truncateFrom(entry.index());
        }
        if (entry.index() > log.lastIndex()) {
          missing.add(entry);
        }
      }
    }
    return missing;
  }

  /**
   * Returns the index at which the leader should retry after a conflict at {@code index}. The
   * result skips back over all uncommitted entries that have the same term as the conflicting
   * entry, so that the leader does not have to try these entries one by one.
   */
  static long lastIndexBeforeTermAt(EntryLog log, long commitIndex, long index) {
    long conflicting = log.termAt(index);
    long last = index - 1;
    while (last > commitIndex && log.termAt(last) == conflicting) {
      last--;
    }
    return last;
  }
}
