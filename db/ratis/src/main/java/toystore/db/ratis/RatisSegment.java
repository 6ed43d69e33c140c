package toystore.db.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogContent;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.StoredFiles;

/**
 * The result of verifying one segment file of a Ratis log.
 *
 * @param entries the entries from the beginning of the file up to the first damage
 * @param open whether Ratis was still appending entries to this file
 * @param damage a description of the damage after these entries, or null if the file is undamaged
 */
record RatisSegment(EntryRun entries, boolean open, @Nullable String damage) {
  private static final Pattern NAME = Pattern.compile("log_(inprogress_)?(\\d+)(?:-(\\d+))?");

  /**
   * The parsed name of a segment file. The name contains the index of the first entry, and for a
   * closed segment also the index of the last entry. For an open segment, {@code last} is -1.
   */
  record Name(Path file, long first, long last, boolean open) {
    /**
     * Returns the range of indexes and the size of this file. An open segment ends at {@code
     * lastIndex}, the last index of the log. The size is 0 if the file has been deleted.
     */
    LogRetention.Extent extent(long lastIndex) {
      return new LogRetention.Extent(first, open ? lastIndex : last, file.toFile().length());
    }
  }

  /** Verifies all files of a log in order, one at a time. */
  static List<RatisSegment> readAll(Path directory) {
    return list(directory).stream().map(RatisSegment::read).toList();
  }

  /** Returns the names of all segment files in a directory, oldest first. */
  static List<Name> list(Path directory) {
    List<Name> names = new ArrayList<>();
    for (Path file : StoredFiles.list(directory)) {
      Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
      if (name.matches()) {
        boolean open = name.group(1) != null;
        long last = open || name.group(3) == null ? -1 : Long.parseLong(name.group(3));
        names.add(new Name(file, Long.parseLong(name.group(2)), last, open));
      }
    }
    names.sort(Comparator.comparingLong(Name::first));
    return names;
  }

  /** Passes the intact entries of these files to the receiver. */
  static void readEntries(List<Path> files, LogContent.EntryReceiver receiver) throws IOException {
    for (Path file : files) {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
      int start = SegmentedRaftLogFormat.getHeaderLength();
      while (start < bytes.limit() && bytes.get(start) != 0) {
        EntryFrame frame = EntryFrame.at(bytes, start);
        LogEntryProto entry = frame.intactEntry(bytes);
        if (entry == null) {
          throw new IOException("the entry at byte " + start + " of " + file + " is damaged");
        }
        // Entries of Ratis itself, for example about its members, contain no command.
        byte[] command = entry.getStateMachineLogEntry().getLogData().toByteArray();
        if (!receiver.receive(new LogPosition(entry.getTerm(), entry.getIndex()), command)) {
          return;
        }
        start = frame.end();
      }
    }
  }

  private static RatisSegment read(Name name) {
    try {
      return verify(name, ByteBuffer.wrap(StoredFiles.read(name.file())));
    } catch (IOException e) {
      return new RatisSegment(
          EntryRun.empty(name.file(), name.first()), name.open(), String.valueOf(e.getMessage()));
    }
  }

  private static RatisSegment verify(Name name, ByteBuffer bytes) {
    int header = SegmentedRaftLogFormat.getHeaderLength();
    if (bytes.limit() < header
        || !bytes.slice(0, header).equals(SegmentedRaftLogFormat.getHeaderBytebuffer())) {
      return withoutHeader(name, bytes);
    }
    EntryRun entries = EntryRun.at(name.file(), bytes, header, name.first());
    int end = entries.end();
    long last = entries.lastIndex();
    String damage = null;
    if (EntryFrame.endOfWritten(bytes) > end && !(name.open() && TornWrite.isAt(bytes, end))) {
      damage =
          bytes.get(end) != 0
              ? "entry " + (last + 1) + " in " + name.file() + " is damaged"
              : name.file() + " has bytes after its last entry, which is entry " + last;
    } else if (!name.open() && last != name.last()) {
      damage = name.file() + " ends at entry " + last;
    }
    return new RatisSegment(entries, name.open(), damage);
  }

  /**
   * Describes a file that has no valid header. This is not damage if the segment is open and
   * contains no entry, because a crash can occur between creating a file and writing its header.
   */
  private static RatisSegment withoutHeader(Name name, ByteBuffer bytes) {
    boolean hasEntry = EntryFrame.endOfWritten(bytes) > SegmentedRaftLogFormat.getHeaderLength();
    return new RatisSegment(
        EntryRun.empty(name.file(), name.first()),
        name.open(),
        name.open() && !hasEntry ? null : name.file() + " has no valid header");
  }

  /** Returns the entries before the first damage in this file, and those after the last damage. */
  List<EntryRun> runs() {
    List<EntryRun> runs = new ArrayList<>();
    if (!entries.isEmpty()) {
      runs.add(entries);
    }
    if (damage != null) {
      try {
        ByteBuffer bytes = ByteBuffer.wrap(StoredFiles.read(entries.file()));
        entries.afterLastDamage(bytes).ifPresent(runs::add);
      } catch (IOException _) {
        // The disk cannot read the file, so none of its further entries can be saved.
      }
    }
    return runs;
  }
}
