package toystore.db.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogContent;
import toystore.db.log.LogGroup;
import toystore.db.log.LogParts;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.LogStorageException;
import toystore.db.log.StartChecks;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;

/**
 * The directory in which Ratis stores the vote and the Raft log of a member. This class checks the
 * files before the member starts, because a started member takes part in elections immediately.
 * Ratis itself would not notice that the log has lost its last entries, because such a log looks
 * like the log of a member that is merely behind.
 */
final class RatisDirectory {
  static final String ENGINE = "ratis";

  private final LogGroup group;
  private final Path directory;
  private final Path current;

  /**
   * A summary of the verified files.
   *
   * @param votedFor the member for which this member has voted in this term, or an empty string
   * @param firstIndex the index of the first entry, or -1 if the log never had an entry
   * @param lastIndex the index of the last entry, or -1 if the log never had an entry
   * @param files the segment files with the entries from {@code firstIndex} on, in order
   * @param unused the older segment files, which are damaged or lie before damaged or missing
   *     entries; they must be renamed before the member starts
   */
  record Contents(
      long term,
      String votedFor,
      long firstIndex,
      long lastIndex,
      List<Path> files,
      List<Path> unused) {}

  /** Signals that the member may have lost its vote or acknowledged entries. */
  static final class DamagedException extends Exception {
    private static final long serialVersionUID = 1L;

    DamagedException(String reason) {
      super(reason);
    }
  }

  RatisDirectory(LogGroup group, Path directory) {
    this.group = group;
    this.directory = directory;
    this.current = current(directory);
  }

  private Path current(Path root) {
    return root.resolve(group.id().toString()).resolve("current");
  }

  /**
   * Reads and verifies all files. Then rewrites the vote and the open segment (the segment to which
   * Ratis was appending). If the last fsync of a crashed process failed, their content may be only
   * in the page cache, and the rewrite makes it durable. The rewritten segment omits any write that
   * the crash interrupted.
   *
   * @return the contents, or null if there is neither a vote nor a log
   */
  @Nullable Contents open() throws DamagedException {
    StartChecks.requireEngine(directory, ENGINE);
    Path voteFile = current.resolve(Vote.FILE);
    List<RatisSegment> segments;
    Vote vote;
    try {
      segments = RatisSegment.readAll(current);
      if (!StoredFiles.exists(voteFile)) {
        if (segments.isEmpty()) {
          return null;
        }
        throw new DamagedException(voteFile + ", which holds the vote, is missing");
      }
      vote = Vote.read(voteFile);
    } catch (IOException e) {
      throw new DamagedException(String.valueOf(e.getMessage()));
    }
    // A vote for an unknown member indicates a damaged file. Skip this check if the members of the
    // group have ever changed, because the vote can then be for a member that has since been
    // removed.
    if (!group.changed()
        && !vote.votedFor().isEmpty()
        && group.members().stream().noneMatch(m -> m.name().equals(vote.votedFor()))) {
      throw new DamagedException(
          voteFile + " holds a vote for '" + vote.votedFor() + "', which is not a member");
    }
    Contents contents = contents(vote, segments);
    try {
      vote.write(voteFile);
      deleteUnusableMembers();
      if (!segments.isEmpty() && segments.getLast().open()) {
        EntryRun entries = segments.getLast().entries();
        DurableFiles.replace(entries.file(), entries.asSegment());
      }
    } catch (IOException e) {
      throw new LogStorageException("the log in " + directory + " cannot be written again", e);
    }
    return contents;
  }

  /**
   * Deletes two files with lists of members that could keep Ratis from starting.
   *
   * <p>The bootstrap file lists the members that the group had at this member's very first start.
   * Ratis would refuse to start if the list that it is given has changed since then. This file is
   * always deleted. It is not needed, because each start passes the right members to Ratis.
   *
   * <p>The file with the current members is deleted only if it is corrupt, which can happen if the
   * disk was full when Ratis wrote it. No information is lost: this member halted when that write
   * failed, so its Raft log or the leader still has the list.
   */
  private void deleteUnusableMembers() throws IOException {
    Files.deleteIfExists(current.resolve("raft-meta.bootstrap"));
    Path file = current.resolve(DirectorySync.MEMBERS_FILE);
    boolean usable;
    try {
      usable = LogEntryProto.parseFrom(Files.readAllBytes(file)).hasConfigurationEntry();
    } catch (NoSuchFileException | InvalidProtocolBufferException _) {
      usable = false;
    }
    if (!usable) {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Summarizes the vote and the segments. If older entries are damaged or missing, the summary
   * describes a log that begins after those entries.
   */
  private static Contents contents(Vote vote, List<RatisSegment> segments) throws DamagedException {
    if (segments.isEmpty()) {
      return new Contents(vote.term(), vote.votedFor(), -1, -1, List.of(), List.of());
    }
    String damage = segments.getLast().damage();
    if (damage != null) {
      throw new DamagedException(damage + "; this entry and all later entries may be lost");
    }
    EntryRun last = segments.getLast().entries();
    if (last.lastTerm() > vote.term()) {
      throw new DamagedException(
          "the log holds an entry of term "
              + last.lastTerm()
              + ", but the vote file only knows term "
              + vote.term());
    }
    int first = segments.size() - 1;
    while (first > 0 && continues(segments.get(first - 1), segments.get(first))) {
      first--;
    }
    long firstIndex = segments.get(first).entries().firstIndex();
    List<Path> files = segments.stream().map(segment -> segment.entries().file()).toList();
    boolean neverHadAnEntry = last.lastIndex() < 0;
    return new Contents(
        vote.term(),
        vote.votedFor(),
        neverHadAnEntry ? -1 : firstIndex,
        last.lastIndex(),
        files.subList(first, files.size()),
        files.subList(0, first));
  }

  private static boolean continues(RatisSegment before, RatisSegment after) {
    return before.damage() == null && after.entries().continues(before.entries());
  }

  /**
   * Deletes the oldest segment files if the log exceeds its size limit. This must happen before
   * Ratis starts, because Ratis would first build an index of all their entries in the heap. The
   * oldest file is deleted first, so that a crash leaves no gap.
   *
   * @param durableIndex the index of the last entry whose changes are durable; later entries are
   *     never deleted
   */
  void deleteExcess(long lastIndex, long maxBytes, long durableIndex) throws IOException {
    List<RatisSegment.Name> names = RatisSegment.list(current);
    long excess =
        LogRetention.excess(
            names.stream().map(name -> name.extent(lastIndex)).toList(), maxBytes, durableIndex);
    for (RatisSegment.Name name : names) {
      if (name.first() <= excess) {
        Files.delete(name.file());
        DurableFiles.syncDirectory(current);
      }
    }
  }

  /** Creates the directory. After a crash, it is either complete or absent. */
  void create(Vote vote) {
    try {
      Path created = temporary();
      finish(created, vote);
      // An interrupted start may have left an empty directory.
      Files.deleteIfExists(current);
      Files.deleteIfExists(directory.resolve(group.id().toString()));
      Files.deleteIfExists(directory);
      DurableFiles.rename(created, directory);
    } catch (IOException e) {
      throw cannotBeCreated(e);
    }
  }

  /** Creates the directory with the content of a log that another engine has written. */
  void createCopy(LogContent content) throws IOException {
    Path created = temporary();
    RatisLogWriter log = new RatisLogWriter(current(created), content.base().index() + 1);
    content.entries().readTo(log::append);
    log.finish();
    finish(created, new Vote(content.term(), content.votedFor() == null ? "" : content.votedFor()));
    DurableFiles.rename(created, directory);
  }

  /**
   * Replaces a damaged directory with a new directory that contains only the {@linkplain LogParts
   * best part} of the log. The damaged directory is kept under another name.
   *
   * @param applied the position of the last entry whose changes the member's data contain
   */
  void replaceDamaged(LogPosition applied) {
    try {
      Path created = temporary();
      List<EntryRun> runs =
          RatisSegment.readAll(current).stream().flatMap(file -> file.runs().stream()).toList();
      long term = Math.max(0, applied.term());
      for (EntryRun run : LogParts.best(current, runs, applied)) {
        String name = "log_" + run.firstIndex() + "-" + run.lastIndex();
        DurableFiles.replace(current(created).resolve(name), run.asSegment());
        term = Math.max(term, run.lastTerm());
      }
      finish(created, new Vote(term, group.self().name()));
      if (Files.exists(directory)) {
        var _ = DurableFiles.setAside(directory);
      }
      DurableFiles.rename(created, directory);
    } catch (IOException e) {
      throw cannotBeCreated(e);
    }
  }

  private LogStorageException cannotBeCreated(IOException e) {
    return new LogStorageException("the Raft directory " + directory + " cannot be created", e);
  }

  private Path temporary() throws IOException {
    Path temporary = directory.resolveSibling(directory.getFileName() + ".new");
    // An earlier attempt may have been interrupted.
    DurableFiles.deleteTree(temporary);
    Files.createDirectories(current(temporary));
    return temporary;
  }

  private void finish(Path created, Vote vote) throws IOException {
    vote.write(current(created).resolve(Vote.FILE));
    DurableFiles.syncDirectory(created.resolve(group.id().toString()));
    DurableFiles.replace(created.resolve(StartChecks.ENGINE_FILE), ENGINE.getBytes(UTF_8));
  }
}
