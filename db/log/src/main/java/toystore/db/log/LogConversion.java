package toystore.db.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * Copies the Raft log of a stopped member to the files of another engine. The copy has the same
 * term, the same vote and the same entries at the same positions. Therefore the member can continue
 * with the copy as after a restart, whatever the other members do. Entries that record the group's
 * membership become empty entries in the copy, and the new engine takes the members from the
 * settings.
 *
 * <p>Members on different engines cannot communicate, so a group in which only some members are
 * converted may have no leader. But its logs cannot diverge, because a commit needs a majority of
 * all members, and at most one engine can have that majority.
 */
public final class LogConversion {
  private LogConversion() {}

  /**
   * Creates the copy, reads it back, and compares it with the original. Does not change the
   * original.
   *
   * @param log the log of the member
   * @param state the position of the last entry whose changes the member's state machine contains
   * @param target the engine that will use the copy
   * @param directory the directory of the copy, which must not exist
   * @throws LogStorageException if the member needs entries that the log does not contain, or if
   *     the copy cannot be written or differs from the log
   */
  public static void copy(
      CheckedLogFiles.Intact log,
      LogPosition state,
      LogEngine target,
      LogGroup group,
      Path directory) {
    try {
      LogContent content = content(log, state);
      target.createCopy(group, directory, content);
      if (!(target.open(group, directory) instanceof CheckedLogFiles.Intact copy)
          || copy.currentTerm() != content.term()
          || !Objects.equals(copy.votedFor(), content.votedFor())
          || checksum(copy) != checksum(content.entries())) {
        throw new LogStorageException("the copy " + directory + " differs from the original log");
      }
    } catch (IOException e) {
      throw new LogStorageException("the log cannot be copied to " + directory, e);
    }
  }

  private static LogContent content(CheckedLogFiles.Intact log, LogPosition state)
      throws IOException {
    if (log.isEmpty() || state.index() > log.lastIndex()) {
      // The log is empty, or the state machine is ahead of it because the member has fetched its
      // state from another member. The copy is an empty log that begins after the state machine's
      // position.
      return new LogContent(log.currentTerm(), log.votedFor(), state, receiver -> {});
    }
    StartChecks.requireNoGap(state, log.firstIndex());
    LogPosition base = base(log, state);
    return new LogContent(
        log.currentTerm(),
        log.votedFor(),
        base,
        receiver ->
            log.readTo((position, command) -> {
              if (position.index() == state.index() && position.term() != state.term()) {
                throw new IOException(
                    "the log contains the entry "
                        + position
                        + ", but the data contain the entry "
                        + state
                        + "; start the member once");
              }
              return position.index() <= base.index() || receiver.receive(position, command);
            }));
  }

  /**
   * Returns the position (term and index) directly before the first entry of the copy.
   *
   * <p>If older entries were deleted, the log does not provide the term of the entry before its
   * first entry. That term is available only if the state machine ends exactly at that entry.
   * Otherwise this method returns the position of the log's first entry, and the copy omits that
   * entry. This loses nothing, because the state machine already contains the entry's changes.
   */
  private static LogPosition base(CheckedLogFiles.Intact log, LogPosition state)
      throws IOException {
    if (log.firstIndex() == 0) {
      return LogPosition.NONE;
    }
    if (state.index() == log.firstIndex() - 1) {
      return state;
    }
    List<LogPosition> first = new ArrayList<>();
    log.readTo((position, command) -> !first.add(position));
    return first.getFirst();
  }

  /** A checksum of the positions and the commands of all entries. */
  private static long checksum(LogContent.EntrySource entries) throws IOException {
    CRC32C crc = new CRC32C();
    entries.readTo((position, command) -> {
      ByteBuffer header = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES);
      header.putLong(position.term()).putLong(position.index()).putInt(command.length);
      crc.update(header.flip());
      crc.update(command);
      return true;
    });
    return crc.getValue();
  }
}
