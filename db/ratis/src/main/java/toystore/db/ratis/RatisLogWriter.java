package toystore.db.ratis;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import toystore.db.log.Checksum;
import toystore.db.log.LogPosition;
import toystore.db.log.files.DurableFiles;

/**
 * Writes the segment files of a Ratis log from entries that were read from the log of another
 * engine.
 */
final class RatisLogWriter {
  private static final int SEGMENT_BYTES = (4 << 20) / RatisProperties.SEGMENT_DIVISOR;

  /**
   * The client id that all written entries carry. Ratis regards a command with the same client id
   * and call id as a retry, and caches results for such retries. Each entry therefore uses its log
   * index as its call id, so that no entry looks like a retry of another entry.
   */
  private final ByteString client = ClientId.randomId().toByteString();

  private final Path directory;
  private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
  private long first;
  private long next;

  /**
   * Creates a writer that has written nothing.
   *
   * @param first the index of the first entry
   */
  RatisLogWriter(Path directory, long first) {
    this.directory = directory;
    this.first = first;
    this.next = first;
  }

  /** Appends an entry. Always returns true, which tells the source of the entries to continue. */
  boolean append(LogPosition position, byte[] command) throws IOException {
    if (position.index() != next) {
      throw new IOException("entry " + next + " is missing before " + position);
    }
    if (segment.size() >= SEGMENT_BYTES) {
      writeSegment();
    }
    if (segment.size() == 0) {
      writeHeader();
    }
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    LogEntryProto.newBuilder()
        .setTerm(position.term())
        .setIndex(position.index())
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(client)
                .setCallId(position.index())
                .setLogData(UnsafeByteOperations.unsafeWrap(command)))
        .build()
        .writeDelimitedTo(entry);
    int crc = Checksum.of(ByteBuffer.wrap(entry.toByteArray()));
    segment.writeBytes(entry.toByteArray());
    segment.writeBytes(ByteBuffer.allocate(EntryFrame.CHECKSUM_BYTES).putInt(crc).array());
    next++;
    return true;
  }

  private void writeHeader() {
    ByteBuffer header = SegmentedRaftLogFormat.getHeaderBytebuffer();
    while (header.hasRemaining()) {
      segment.write(header.get());
    }
  }

  private void writeSegment() throws IOException {
    String name = "log_" + first + "-" + (next - 1);
    DurableFiles.replace(directory.resolve(name), segment.toByteArray());
    segment.reset();
    first = next;
  }

  /** Makes all entries durable. */
  void finish() throws IOException {
    if (next > first) {
      writeSegment();
    } else if (next > 0) {
      // There are no entries to write. Write an empty segment, whose file name tells Ratis the
      // index of the next entry.
      writeHeader();
      DurableFiles.replace(directory.resolve("log_inprogress_" + next), segment.toByteArray());
    }
  }
}
