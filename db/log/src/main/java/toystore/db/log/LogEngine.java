package toystore.db.log;

import java.io.IOException;
import java.nio.file.Path;

/**
 * An implementation of replicated logs. The main class of a service chooses an engine. No other
 * code of the service depends on this choice.
 */
public interface LogEngine {
  /**
   * Reads and checks the log files of one member. After a crash, this method discards writes that
   * the crash interrupted. It also rewrites each file whose last sync may have failed, because
   * after a failed sync the operating system may return content that is not on the disk.
   *
   * @param directory the directory that contains the log of this member
   * @throws LogStorageException if the files cannot be read or written, or if they belong to a
   *     group with other members than {@code group}. This exception does not mean that the files
   *     are damaged
   */
  CheckedLogFiles open(LogGroup group, Path directory);

  /**
   * Creates the log files of a new member, which has never voted.
   *
   * @param recovered the position of the member's state machine, which must be {@link
   *     LogPosition#NONE}. A member that has applied entries but has no log is not new: it has lost
   *     its log, and with it the record of its vote
   * @throws LogStorageException if {@code recovered} is not {@link LogPosition#NONE}, or if the
   *     files cannot be written
   */
  CheckedLogFiles.Intact create(LogGroup group, Path directory, LogPosition recovered);

  /**
   * Creates new log files for a member that has lost its log files. The new files record that the
   * member has voted for itself in {@code term}, so it votes for no other member in that term or in
   * an earlier one. The member learns the members of its group from the other members, and not from
   * the settings. This method creates the directory atomically.
   *
   * <p>A new member that joins a running group also starts with such files. In that case {@code
   * term} is the current term of the group.
   *
   * @param term the highest term in which the member may have voted before the loss
   * @throws LogStorageException if the files cannot be written
   */
  CheckedLogFiles.Intact createWithoutVote(LogGroup group, Path directory, long term);

  /**
   * Replaces the damaged or missing log files of the only member of a group. The new files contain
   * the {@linkplain LogParts best part} of the log, with which the state machine can continue from
   * {@code applied} without a gap. All other entries are lost, so only an operator may request
   * this. The damaged files are renamed, not deleted.
   *
   * @param applied the position of the last entry whose changes the state machine contains
   * @throws LogStorageException if the files cannot be written
   */
  CheckedLogFiles.Intact replaceDamaged(LogGroup group, Path directory, LogPosition applied);

  /**
   * Creates log files with the content of a log that another engine has written. The directory
   * appears atomically: this method first writes all files to a sibling directory with the suffix
   * {@code .new}. After a failure, that sibling directory may remain.
   *
   * @param directory the new directory, which must not exist
   * @throws IOException if the entries cannot be read
   * @throws LogStorageException if the files cannot be written
   */
  void createCopy(LogGroup group, Path directory, LogContent content) throws IOException;
}
