package toystore.db.raft.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.EntryLog;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;

/**
 * A Raft log in memory, for simulations and tests. A simulated crash may remove entries that were
 * not synced.
 */
public final class InMemoryEntryLog implements EntryLog {
  private final List<LogEntry> entries = new ArrayList<>();
  private LogPosition base = LogPosition.NONE;
  private long synced = -1;
  private @Nullable MemberHistory members;

  /**
   * The index that a simulation last reported to the member as durable. It can exceed {@link
   * #synced} if the simulation deliberately reports entries as durable before they are synced.
   */
  private long reported = -1;

  @Override
  public LogPosition base() {
    return base;
  }

  @Override
  public long lastIndex() {
    return base.index() + entries.size();
  }

  @Override
  public long termAt(long index) {
    return index == base.index() ? base.term() : at(index).term();
  }

  /** Returns the entry at this index, which must be higher than the index of {@link #base()}. */
  public LogEntry at(long index) {
    return entries.get((int) (index - base.index()) - 1);
  }

  @Override
  public void append(List<LogEntry> added) {
    for (LogEntry entry : added) {
      if (entry.index() != lastIndex() + 1 || entry.term() < termAt(lastIndex())) {
        throw new AssertionError(entry + " after " + lastPosition());
      }
      entries.add(entry);
    }
  }

  @Override
  public void truncateFrom(long index) {
    entries.subList((int) (index - base.index()) - 1, entries.size()).clear();
    synced = Math.min(synced, lastIndex());
    reported = Math.min(reported, lastIndex());
  }

  @Override
  public @Nullable MemberHistory recordedMembers() {
    return members;
  }

  @Override
  public void recordMembers(MemberHistory changed) {
    members = changed;
  }

  @Override
  public void reset(LogPosition position) {
    if (members != null) {
      members = members.withUnknownAt(position);
    }
    entries.clear();
    base = position;
    synced = position.index();
    reported = position.index();
  }

  /** Makes all entries durable, and returns the index of the last one. */
  public long sync() {
    synced = lastIndex();
    return synced;
  }

  /** The index of the last durable entry. */
  public long synced() {
    return synced;
  }

  /**
   * Records that a simulation has told the member that its log is durable up to this index. Returns
   * the index.
   */
  public long report(long index) {
    reported = index;
    return index;
  }

  public long reported() {
    return reported;
  }

  /**
   * Drops the entry at this index, and all entries before it. The dropped entries are treated as
   * synced, because the state machine has already stored their changes durably.
   */
  public void purge(long upTo) {
    if (upTo > base.index()) {
      LogPosition next = new LogPosition(termAt(upTo), upTo);
      entries.subList(0, (int) (upTo - base.index())).clear();
      base = next;
      synced = Math.max(synced, upTo);
    }
  }

  /**
   * Simulates a crash. Keeps all synced entries, and a random number of the unsynced entries that
   * follow them.
   */
  public void crash(Random random) {
    long kept = synced + random.nextInt((int) (lastIndex() - synced) + 1);
    if (kept < lastIndex()) {
      truncateFrom(kept + 1);
    }
    sync();
  }
}
