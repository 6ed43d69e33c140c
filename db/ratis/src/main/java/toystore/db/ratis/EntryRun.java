package toystore.db.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import toystore.db.log.LogParts;
import toystore.db.log.StoredFiles;

/**
 * Consecutive intact entries in one segment file of a Ratis log. The rest of the file may be
 * damaged. The entries themselves stay on the disk, because a log can be larger than the heap.
 *
 * @param start the offset of the first entry
 * @param end the offset after the last entry
 * @param lastIndex the index of the last entry, or {@code firstIndex - 1} if the run is empty
 * @param lastTerm the term of the last entry, or 0 if the run is empty
 */
record EntryRun(Path file, int start, int end, long firstIndex, long lastIndex, long lastTerm)
    implements LogParts.Run<EntryRun> {

  /** Returns a run without entries at the beginning of a file. */
  static EntryRun empty(Path file, long firstIndex) {
    return new EntryRun(file, 0, 0, firstIndex, firstIndex - 1, 0);
  }

  /**
   * Returns the run that begins at the offset {@code start} with the entry {@code firstIndex}.
   *
   * @param bytes the whole file
   */
  static EntryRun at(Path file, ByteBuffer bytes, int start, long firstIndex) {
    int end = start;
    long next = firstIndex;
    long term = 0;
    while (true) {
      EntryFrame frame = EntryFrame.at(bytes, end);
      LogEntryProto entry = frame.intactEntry(bytes);
      if (entry == null || entry.getIndex() != next || entry.getTerm() < term) {
        return new EntryRun(file, start, end, firstIndex, next - 1, term);
      }
      end = frame.end();
      term = entry.getTerm();
      next++;
    }
  }

  /**
   * Searches the rest of this run's file, which is damaged, for the entries after the last damage.
   *
   * <p>The damaged entry can contain text from a buyer that looks like an entry. Such an imitation
   * is followed by the rest of the entry that contains it. So this method accepts only a run after
   * which nothing is written in the file. An imitation can pass only if a crash has also cut the
   * file off exactly at its end.
   *
   * @param bytes the whole file
   */
  Optional<EntryRun> afterLastDamage(ByteBuffer bytes) {
    int written = EntryFrame.endOfWritten(bytes);
    for (int offset = end; offset < written; offset++) {
      LogEntryProto entry = EntryFrame.at(bytes, offset).intactEntry(bytes);
      if (entry != null && entry.getIndex() > lastIndex) {
        EntryRun run = at(file, bytes, offset, entry.getIndex());
        if (run.end >= written) {
          return Optional.of(run);
        }
        offset = Math.max(offset, run.end - 1);
      }
    }
    return Optional.empty();
  }

  boolean isEmpty() {
    return lastIndex < firstIndex;
  }

  @Override
  public boolean continues(EntryRun previous) {
    return previous.lastIndex + 1 == firstIndex && (isEmpty() || previous.lastTerm <= lastTerm);
  }

  /** Reads the file again, and returns the content of a segment file with only these entries. */
  byte[] asSegment() throws IOException {
    ByteBuffer segment =
        ByteBuffer.allocate(SegmentedRaftLogFormat.getHeaderLength() + end - start)
            .put(SegmentedRaftLogFormat.getHeaderBytebuffer());
    if (!isEmpty()) {
      // Verify the entries again, because after a failed fsync the kernel may return different
      // content than it did for the first read.
      ByteBuffer bytes = ByteBuffer.wrap(StoredFiles.read(file));
      if (!at(file, bytes, start, firstIndex).equals(this)) {
        throw new IOException(file + " has changed since it was verified");
      }
      segment.put(bytes.slice(start, end - start));
    }
    return segment.array();
  }
}
