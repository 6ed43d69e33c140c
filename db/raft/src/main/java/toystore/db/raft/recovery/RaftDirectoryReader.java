package toystore.db.raft.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import toystore.db.log.LogGroup;
import toystore.db.log.LogStorageException;
import toystore.db.log.Member;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.MembersFile;
import toystore.db.raft.log.SegmentName;
import toystore.db.raft.log.VoteFile;

/** Reads and verifies the vote and every entry of a Raft directory. */
final class RaftDirectoryReader {
  private static final System.Logger LOG = System.getLogger(RaftDirectoryReader.class.getName());

  private RaftDirectoryReader() {}

  static RaftDirectory read(LogGroup group, Path directory) throws IOException {
    List<Member> members = group.members();
    List<SegmentName> names = SegmentName.list(directory);
    VoteFile voteFile = new VoteFile(directory);
    MembersFile membersFile = new MembersFile(directory);
    boolean crashed = names.isEmpty() || names.getLast().open();
    if (membersFile.exists()) {
      MemberHistory recorded = membersFile.read();
      if (!group.changed()) {
        requireSameMembers(recorded, MemberHistory.of(members).latest(), directory);
      }
      if (crashed) {
        write(membersFile, recorded);
      }
    }
    if (!voteFile.exists()) {
      return names.isEmpty() && !membersFile.exists()
          ? new RaftDirectory.Absent()
          : new RaftDirectory.Damaged(
              directory.resolve(VoteFile.NAME) + ", which holds the vote, is missing");
    }
    PersistentState persistent = voteFile.read();
    if (crashed) {
      writeAgain(voteFile, persistent);
    }
    IntactSegments log = IntactSegments.read(names);
    if (log.lastTerm() > persistent.term()) {
      return new RaftDirectory.Damaged(
          "the log holds an entry of term "
              + log.lastTerm()
              + ", but the vote file only knows term "
              + persistent.term());
    }
    if (!membersFile.exists() && group.changed()) {
      // Older releases wrote no members file, but they could not change the members of a group
      // either. The members of this group have changed, so the file must have existed and was lost.
      return new RaftDirectory.Damaged(
          "the file that names the members of the group is missing in " + directory);
    }
    if (!membersFile.exists()) {
      LOG.log(
          Level.INFO,
          "{0} does not name the members of its group yet; it now records the members that the"
              + " settings name",
          directory);
      write(membersFile, MemberHistory.of(members));
    }
    return new RaftDirectory.Intact(persistent, log.segments(), log.unused());
  }

  /**
   * Checks that the members in the settings match the member list that is stored with the log.
   *
   * @throws LogStorageException if they differ. If this member started with different members, the
   *     group could split into two groups without a common member, and both could commit entries
   */
  private static void requireSameMembers(
      MemberHistory recorded, MemberList settings, Path directory) {
    List<MemberList> known = recorded.lists().stream().filter(MemberList::isKnown).toList();
    // The settings may match either of the last two stored member lists. After a membership change,
    // the settings may still contain the members from before the change.
    List<MemberList> accepted = known.subList(Math.max(0, known.size() - 2), known.size());
    if (!accepted.isEmpty() && accepted.stream().noneMatch(settings::hasSameMembers)) {
      throw new LogStorageException(
          "the log in "
              + directory
              + " belongs to a group with the members "
              + accepted.getLast().describe()
              + ", but the settings name the members "
              + settings.describe()
              + ". Restore the settings that name the members of the group. A store with other"
              + " members needs a new data directory");
    }
  }

  private static void write(MembersFile file, MemberHistory members) {
    try {
      file.write(members);
    } catch (IOException e) {
      throw new LogStorageException("the members of the group cannot be written", e);
    }
  }

  /**
   * Writes the term and the vote again, so that they are certainly durable. This is needed if the
   * member did not stop normally, because its process may have failed to sync the vote file.
   */
  private static void writeAgain(VoteFile voteFile, PersistentState persistent) {
    try {
      voteFile.write(persistent);
    } catch (UncheckedIOException e) {
      throw new LogStorageException(String.valueOf(e.getMessage()), e.getCause());
    }
  }
}
