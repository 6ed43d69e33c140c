package toystore.db.raft.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import toystore.db.log.LogContent;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.Member;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.MembersFile;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.SegmentName;
import toystore.db.raft.log.VoteFile;

/**
 * Creates Raft directories, which contain a member's vote, its member lists and its Raft log. After
 * a crash, a directory is either complete or absent.
 */
final class RaftDirectoryWriter {
  /** The size, in bytes, at which {@link #createCopy} begins a new segment file. */
  private static final int COPY_SEGMENT_BYTES = 4 << 20;

  private RaftDirectoryWriter() {}

  static RaftDirectory.Intact create(
      UUID group, MemberHistory members, Path directory, PersistentState persistent) {
    try {
      Path created = createTemporary(group, directory);
      writeVoteAndMembers(group, members, created, persistent);
      // An interrupted start may have left an empty directory.
      Files.deleteIfExists(RaftDirectory.currentDirectory(group, directory));
      Files.deleteIfExists(directory.resolve(group.toString()));
      Files.deleteIfExists(directory);
      DurableFiles.rename(created, directory);
      return new RaftDirectory.Intact(persistent, List.of(), List.of());
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  /**
   * Replaces the damaged directory of a group's only member with a new directory that contains the
   * usable entries; see {@link RaftDirectory#replaceDamaged}.
   */
  static RaftDirectory.Intact replaceDamaged(
      UUID group, Path directory, Member self, LogPosition applied) {
    try {
      Path created = createTemporary(group, directory);
      Path target = RaftDirectory.currentDirectory(group, created);
      long lastTerm =
          LogSalvage.copyBestPart(
              RaftDirectory.currentDirectory(group, directory), applied, target);
      PersistentState persistent =
          new PersistentState(Math.max(lastTerm, Math.max(0, applied.term())), self.name());
      writeVoteAndMembers(group, MemberHistory.of(List.of(self)), created, persistent);
      if (StoredFiles.exists(directory)) {
        var _ = DurableFiles.setAside(directory);
      }
      DurableFiles.rename(created, directory);
      List<SegmentName> names = SegmentName.list(RaftDirectory.currentDirectory(group, directory));
      return new RaftDirectory.Intact(persistent, IntactSegments.read(names).segments(), List.of());
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  /**
   * Creates a directory with the content of a log that another engine has written; see {@link
   * RaftDirectory#createCopy}.
   */
  static void createCopy(UUID group, List<Member> members, Path directory, LogContent content)
      throws IOException {
    Path created = createTemporary(group, directory);
    Path current = RaftDirectory.currentDirectory(group, created);
    try (RaftLog log = RaftLog.open(current, COPY_SEGMENT_BYTES, List.of(), content.base())) {
      content
          .entries()
          .readTo((position, command) -> {
            log.append(List.of(LogEntry.of(position.term(), position.index(), command)));
            return true;
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    // Write the members after the log. If the members file already existed and the copied log did
    // not begin at index 0, RaftLog.open would mark the member list as unknown.
    writeVoteAndMembers(
        group,
        MemberHistory.of(members),
        created,
        new PersistentState(content.term(), content.votedFor()));
    DurableFiles.syncDirectory(current);
    DurableFiles.rename(created, directory);
  }

  private static LogStorageException failure(Path directory, IOException e) {
    return new LogStorageException("the Raft directory " + directory + " cannot be created", e);
  }

  /** Creates a temporary Raft directory without files, as a sibling of the given directory. */
  private static Path createTemporary(UUID group, Path directory) throws IOException {
    Path temporary = directory.resolveSibling(directory.getFileName() + ".new");
    // Delete the remains of an earlier attempt that was interrupted.
    DurableFiles.deleteTree(temporary);
    Files.createDirectories(RaftDirectory.currentDirectory(group, temporary));
    return temporary;
  }

  private static void writeVoteAndMembers(
      UUID group, MemberHistory members, Path directory, PersistentState persistent)
      throws IOException {
    Path current = RaftDirectory.currentDirectory(group, directory);
    try {
      new MembersFile(current).write(members);
      new VoteFile(current).write(persistent);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    DurableFiles.syncDirectory(directory.resolve(group.toString()));
    DurableFiles.syncDirectory(directory);
  }
}
