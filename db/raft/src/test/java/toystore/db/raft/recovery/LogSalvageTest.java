package toystore.db.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.log.files.DurableFiles;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.SegmentName;
import toystore.tests.support.disk.SimulatedDisk;

/** The only member of a group continues with the best part of its damaged log. */
class LogSalvageTest {
  private static final Member MEMBER = new Member("a", 1, "localhost", 1);
  private static final UUID GROUP = new UUID(1, 2);

  private final Path directory = new SimulatedDisk().root().resolve("raft");
  private List<SegmentName> segments = List.of();

  /** Writes the entries 0 to 19 to segments of five entries each. */
  @BeforeEach
  void writeLog() throws IOException {
    RaftDirectory.createWithoutVote(GROUP, directory, MEMBER, 9);
    Path files = RaftDirectory.currentDirectory(GROUP, directory);
    RaftLog log = RaftLog.open(files, 600, List.of(), LogPosition.NONE);
    for (int i = 0; i < 20; i++) {
      log.append(List.of(LogEntry.of(1 + i / 4, i, new byte[100])));
      var _ = log.sync();
    }
    log.close();
    segments = SegmentName.list(files);
    assertThat(segments).hasSizeGreaterThan(2);
  }

  /** Damages an entry in the middle of a segment. Returns the index of this entry. */
  private long damage(SegmentName segment) throws IOException {
    byte[] content = Files.readAllBytes(segment.file());
    long entry = segment.firstIndex() + 2;
    content[content.length / 2] ^= 1;
    Files.write(segment.file(), content);
    return entry;
  }

  private RaftDirectory.Intact healWithDataUpTo(long index) {
    return RaftDirectory.replaceDamaged(
        GROUP, directory, MEMBER, new LogPosition(1 + Math.max(0, index) / 4, index));
  }

  @Test
  @DisplayName("Intact entries after old damage are kept if the data contain the damaged ones")
  void entriesAfterOldDamageAreKept() throws IOException {
    long old = damage(segments.getFirst());
    long end = damage(segments.getLast());

    RaftDirectory.Intact left = healWithDataUpTo(segments.getFirst().lastIndex());

    assertThat(left.firstIndex()).isBetween(old + 1, segments.get(1).firstIndex());
    assertThat(left.lastIndex()).isBetween(segments.getLast().firstIndex(), end);
  }

  @Test
  @DisplayName("Without data, only the entries before the first damage can be used")
  void entriesBeforeTheDamageAreKeptWithoutData() throws IOException {
    long old = damage(segments.getFirst());
    damage(segments.getLast());

    RaftDirectory.Intact left = healWithDataUpTo(-1);

    assertThat(left.firstIndex()).isZero();
    assertThat(left.lastIndex()).isBetween(0L, old);
  }

  @Test
  @DisplayName("If a record between two entries is damaged, no entry is lost")
  void damageBetweenEntriesLosesNoEntry() throws IOException {
    Path files = RaftDirectory.currentDirectory(GROUP, directory);
    for (SegmentName segment : segments) {
      byte[] content = Files.readAllBytes(segment.file());
      int[] offsets = offsetsOutsideEntries(content);
      assertThat(offsets).as("bytes of the file header and of sync marks").hasSizeGreaterThan(40);
      for (int offset : offsets) {
        byte[] damaged = content.clone();
        damaged[offset] ^= 1;
        Files.write(segment.file(), damaged);
        Path target = Files.createDirectories(directory.resolveSibling("copy"));

        var _ = LogSalvage.copyBestPart(files, LogPosition.NONE, target);

        assertThat(IntactSegments.read(SegmentName.list(target)).segments())
            .as("%s with damaged byte %d", segment.file(), offset)
            .satisfies(copy -> assertThat(copy.getFirst().base()).isEqualTo(LogPosition.NONE))
            .satisfies(copy -> assertThat(copy.getLast().lastIndex()).isEqualTo(19));
        DurableFiles.deleteTree(target);
      }
      Files.write(segment.file(), content);
    }
  }

  /** The offsets of all bytes that belong to no entry. */
  private static int[] offsetsOutsideEntries(byte[] content) {
    BitSet outside = new BitSet();
    ByteBuffer bytes = ByteBuffer.wrap(content);
    int offset = 0;
    while (offset < content.length) {
      LogEntry.Header entry = entryAt(bytes, offset);
      if (entry == null) {
        outside.set(offset);
      }
      offset = entry == null ? offset + 1 : entry.end();
    }
    return outside.stream().toArray();
  }

  private static LogEntry.@Nullable Header entryAt(ByteBuffer bytes, int start) {
    try {
      LogEntry.Header record = LogEntry.readHeader(bytes.position(start));
      return record == null || record.isSegmentHeader() ? null : record;
    } catch (IOException e) {
      return null;
    }
  }

  @Test
  @DisplayName("A missing segment divides the log in the same way")
  void missingSegmentDividesTheLog() throws IOException {
    Files.delete(segments.get(1).file());
    damage(segments.getLast());

    RaftDirectory.Intact left = healWithDataUpTo(segments.get(1).lastIndex());

    assertThat(left.firstIndex()).isEqualTo(segments.get(2).firstIndex());
  }
}
