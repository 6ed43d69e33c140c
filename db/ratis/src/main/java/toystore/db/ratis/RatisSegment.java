package toystore.db.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogContent;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.StoredFiles;

/**
 * Describes the entries in one segment file of a Ratis log, up to the first damage. The entries
 * themselves stay on the disk, because a log can be larger than the heap.
 *
 * @param first the index of the first entry
 * @param last the index of the last intact entry, or {@code first - 1} if there is none
 * @param lastTerm the term of the last intact entry, or 0 if there is none
 * @param open whether Ratis was still appending entries to this file
 * @param end the offset after the last intact entry, or 0 if the file has no valid header
 * @param damage a description of the damage after {@code end}, or null if the file is undamaged
 */
record RatisSegment(
    Path file,
    long first,
    long last,
    long lastTerm,
    boolean open,
    int end,
    @Nullable String damage) {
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
        LogEntryProto entry = frame.isIntact(bytes) ? parse(bytes, frame) : null;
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
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(StoredFiles.read(name.file()));
    } catch (IOException e) {
      return new RatisSegment(
          name.file(),
          name.first(),
          name.first() - 1,
          0,
          name.open(),
          0,
          String.valueOf(e.getMessage()));
    }
    return verify(name, bytes);
  }

  private static RatisSegment verify(Name name, ByteBuffer bytes) {
    int header = SegmentedRaftLogFormat.getHeaderLength();
    if (bytes.limit() < header
        || !bytes.slice(0, header).equals(SegmentedRaftLogFormat.getHeaderBytebuffer())) {
      return withoutHeader(name, bytes);
    }
    int end = header;
    long next = name.first();
    long term = 0;
    String damage = null;
    while (end < bytes.limit() && bytes.get(end) != 0) {
      EntryFrame frame = EntryFrame.at(bytes, end);
      LogEntryProto entry = frame.isIntact(bytes) ? parse(bytes, frame) : null;
      if (entry == null || entry.getIndex() != next || entry.getTerm() < term) {
        damage = "entry " + next + " in " + name.file() + " is damaged";
        break;
      }
      end = frame.end();
      term = entry.getTerm();
      next++;
    }
    if (damage == null && EntryFrame.endOfWritten(bytes) > end) {
      damage = name.file() + " has bytes after its last entry, which is entry " + (next - 1);
    }
    if (damage != null && name.open() && TornWrite.isAt(bytes, end)) {
      damage = null;
    }
    if (damage == null && !name.open() && next - 1 != name.last()) {
      damage = name.file() + " ends at entry " + (next - 1);
    }
    return new RatisSegment(name.file(), name.first(), next - 1, term, name.open(), end, damage);
  }

  /**
   * Describes a file that has no valid header. This is not damage if the segment is open and
   * contains no entry, because a crash can occur between creating a file and writing its header.
   */
  private static RatisSegment withoutHeader(Name name, ByteBuffer bytes) {
    boolean hasEntry = EntryFrame.endOfWritten(bytes) > SegmentedRaftLogFormat.getHeaderLength();
    return new RatisSegment(
        name.file(),
        name.first(),
        name.first() - 1,
        0,
        name.open(),
        0,
        name.open() && !hasEntry ? null : name.file() + " has no valid header");
  }

  private static @Nullable LogEntryProto parse(ByteBuffer bytes, EntryFrame frame) {
    try {
      return LogEntryProto.parseFrom(frame.message(bytes));
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }

  /**
   * Reads the file again, and returns its bytes up to the end of the last intact entry. Returns
   * only a new header if the file has no valid header.
   */
  byte[] intactBytes() throws IOException {
    if (end == 0) {
      byte[] header = new byte[SegmentedRaftLogFormat.getHeaderLength()];
      SegmentedRaftLogFormat.getHeaderBytebuffer().get(0, header);
      return header;
    }
    // Verify the file again, because after a failed fsync the kernel may return different content
    // than it did for the first read.
    byte[] content = StoredFiles.read(file);
    if (verify(new Name(file, first, last, open), ByteBuffer.wrap(content)).end() != end) {
      throw new IOException(file + " has changed since it was verified");
    }
    return Arrays.copyOf(content, end);
  }
}
