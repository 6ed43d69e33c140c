package toystore.db.raft.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.Member;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.Segment;

/**
 * The result of checking a member's Raft directory, which contains the member's vote and its Raft
 * log. The directory must be checked before the member starts, because a running member takes part
 * in elections. A member that has lost its last entries looks like a member that is merely behind,
 * and its vote could elect a leader that lacks committed entries.
 *
 * <p>The file {@code raft-meta} contains the term and the vote, {@code raft-members} contains the
 * member lists, and the segment files, whose names begin with {@code log_}, contain the entries.
 *
 * <p>After a failed sync, reads on Linux still return the new content, and later syncs succeed
 * without writing it. So a member halts when a sync fails. Each start after a crash or a halt
 * copies the vote and the last segment to new files, which makes their content durable.
 */
public sealed interface RaftDirectory {
  /** The directory contains neither a vote nor a log. */
  record Absent() implements RaftDirectory {}

  /**
   * The files are complete, as far as checksums and the numbering of entries can show.
   *
   * @param segments the verified segments of the log in order, possibly none
   * @param unused the files before these segments that contain damaged entries, or entries before a
   *     gap; they must be removed before the member starts
   */
  record Intact(PersistentState persistent, List<Segment> segments, List<Path> unused)
      implements RaftDirectory {
    private static final int READ_BYTES = 1 << 20;

    public Intact {
      segments = List.copyOf(segments);
      unused = List.copyOf(unused);
    }

    /**
     * Returns the index of the first entry, or -1 if the log never had an entry; see {@link
     * CheckedLogFiles.Intact#firstIndex}.
     */
    public long firstIndex() {
      return lastIndex() < 0 ? -1 : segments.getFirst().base().index() + 1;
    }

    /**
     * Returns the index of the last entry, or -1 if the log never had an entry; see {@link
     * CheckedLogFiles.Intact#lastIndex}.
     */
    public long lastIndex() {
      return segments.isEmpty() ? -1 : segments.getLast().lastIndex();
    }

    /**
     * Passes the entries to the receiver in order, until the receiver returns false; see {@link
     * LogContent.EntrySource#readTo}.
     */
    public void readTo(LogContent.EntryReceiver receiver) throws IOException {
      for (Segment segment : segments) {
        long next = segment.base().index() + 1;
        while (next <= segment.lastIndex()) {
          for (LogEntry entry : segment.entries(next, READ_BYTES)) {
            LogPosition position = new LogPosition(entry.term(), entry.index());
            if (!receiver.receive(position, entry.isEmpty() ? new byte[0] : entry.command())) {
              return;
            }
            next++;
          }
        }
      }
    }
  }

  /**
   * The directory has lost the member's vote, or entries that the member has acknowledged. The
   * member must not take part in the group.
   */
  record Damaged(String reason) implements RaftDirectory {}

  /**
   * Reads and verifies the whole directory. If the member has crashed, this method rewrites the
   * vote and the end of the log, because their last sync may have failed. It leaves out writes that
   * the crash interrupted. If the directory comes from an earlier release and has no member list,
   * this method stores the members from the settings.
   *
   * @throws LogStorageException if the files cannot be read or written, or if they belong to a
   *     group with other members
   */
  static RaftDirectory inspect(LogGroup group, Path directory) {
    try {
      return RaftDirectoryReader.read(group, currentDirectory(group.id(), directory));
    } catch (IOException e) {
      return new Damaged(String.valueOf(e.getMessage()));
    }
  }

  /** Creates the directory of a new member, which has never voted. */
  static Intact createForNewMember(UUID group, List<Member> members, Path directory) {
    return RaftDirectoryWriter.create(
        group, MemberHistory.of(members), directory, PersistentState.INITIAL);
  }

  /**
   * Atomically creates the directory of a member that must not vote for another member in the given
   * term or in an earlier term. To ensure this, the directory records that the member has voted for
   * itself in the given term. The directory records the member list as unknown, so the member asks
   * the other members for it.
   */
  static Intact createWithoutVote(UUID group, Path directory, Member self, long term) {
    return RaftDirectoryWriter.create(
        group, MemberHistory.unknown(), directory, new PersistentState(term, self.name()));
  }

  /**
   * Replaces the damaged or missing directory of the only member of a group. The new directory
   * contains the part of the log with which the member can continue (see {@link LogSalvage}). The
   * other entries are lost to the member. The damaged directory is kept under another name.
   *
   * @param applied the position of the last entry whose changes the member's data contain
   * @throws LogStorageException if the files cannot be written
   */
  static Intact replaceDamaged(UUID group, Path directory, Member self, LogPosition applied) {
    return RaftDirectoryWriter.replaceDamaged(group, directory, self, applied);
  }

  /**
   * Atomically creates a directory with the term, the vote and the entries of a log that another
   * engine has written; see {@link LogEngine#createCopy}.
   */
  static void createCopy(UUID group, List<Member> members, Path directory, LogContent content)
      throws IOException {
    RaftDirectoryWriter.createCopy(group, members, directory, content);
  }

  /** The directory that holds the vote and the log of a group. */
  static Path currentDirectory(UUID group, Path directory) {
    return directory.resolve(group.toString()).resolve("current");
  }
}
