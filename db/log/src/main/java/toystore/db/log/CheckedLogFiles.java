package toystore.db.log;

import org.jspecify.annotations.Nullable;

/**
 * The result of checking the Raft log files of one member before the member starts.
 *
 * <p>The caller must compare the log with the member's state machine before it starts the member,
 * to find out whether the log has lost its last entries. A started member takes part in elections
 * at once. A member that has lost entries looks like a member that is merely behind, and its vote
 * could elect a leader that lacks committed entries.
 */
public sealed interface CheckedLogFiles {
  /** The directory contains no log. */
  record Absent() implements CheckedLogFiles {}

  /**
   * The member has lost its vote, or entries that it has acknowledged. The member must not start
   * with these files.
   *
   * @param reason a description of the damage, including the name of the file
   */
  record Damaged(String reason) implements CheckedLogFiles {}

  /**
   * The log files are usable: checksums and entry indexes show no loss of the vote or of the newest
   * entries. Older entries may have been damaged. In that case the log begins with the first entry
   * after the damage.
   *
   * <p>A log can have no entries although it had some before, for example because all of them were
   * deleted as old. If its files still record the index of the next entry, {@code firstIndex} is
   * that index and {@code lastIndex} is {@code firstIndex - 1}.
   */
  non-sealed interface Intact extends CheckedLogFiles, LogContent.EntrySource {
    /** The highest term that this member has seen. */
    long currentTerm();

    /** The name of the member for which this member has voted in the current term, or null. */
    @Nullable String votedFor();

    /** The index of the first entry, or -1 if the log never had an entry. */
    long firstIndex();

    /** The index of the last entry, or -1 if the log never had an entry. */
    long lastIndex();

    /** Whether the log never had an entry, as far as the files show. */
    default boolean isEmpty() {
      return firstIndex() < 0;
    }

    /**
     * Starts the member with these files. The member takes part in elections from then on.
     *
     * @param state the state machine to which the log applies its entries; the caller must close
     *     the log before the state machine
     * @throws LogStorageException if the log lacks entries that the state machine needs, or if the
     *     files cannot be used
     */
    ReplicatedLog start(LogSettings settings, ReplicatedState state, LogListener listener);
  }
}
