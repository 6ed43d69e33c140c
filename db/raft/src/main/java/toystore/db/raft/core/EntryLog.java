package toystore.db.raft.core;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;

/**
 * The Raft log, as {@link Raft} reads and changes it. An appended entry is durable only after the
 * log has been synced.
 */
public interface EntryLog {
  /**
   * The position immediately before the first entry of the log. This position is called the base of
   * the log.
   */
  LogPosition base();

  /** The index of the last entry, or of the base if the log is empty. */
  long lastIndex();

  /** Returns the term at the index of an entry in the log, or at the index of {@link #base}. */
  long termAt(long index);

  /** Appends entries after the last one. */
  void append(List<LogEntry> entries);

  /** Removes the entry at this index and all later ones. */
  void truncateFrom(long index);

  /**
   * Removes all entries, and makes this position the base. This method is called after the member
   * has skipped entries by fetching the state machine's data from another member. These data
   * contain the changes of all entries up to the new base.
   *
   * <p>The skipped entries may have changed the members of the group. So an implementation that
   * records member lists must first record that the list at the new base is unknown ({@link
   * MemberHistory#withUnknownAt}).
   */
  void reset(LogPosition base);

  /**
   * Returns the member lists that {@link #recordMembers} stored last. They are kept even when
   * entries are removed from the log. Returns null if no lists were ever recorded; the group then
   * consists of the members in the settings.
   */
  default @Nullable MemberHistory recordedMembers() {
    return null;
  }

  /** Records the members of the group durably. */
  default void recordMembers(MemberHistory members) {
    throw new UnsupportedOperationException("the members of this log cannot change");
  }

  /** Position of the last entry, or the base if the log is empty. */
  default LogPosition lastPosition() {
    return new LogPosition(termAt(lastIndex()), lastIndex());
  }
}
