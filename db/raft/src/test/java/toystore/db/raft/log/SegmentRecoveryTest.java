package toystore.db.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.raft.core.LogEntry;
import toystore.tests.support.disk.SimulatedDisk;

/** Tests which entries of an open segment are kept after a crash, and which damage is reported. */
class SegmentRecoveryTest {
  private static final String FIRST_FORMAT = "ToyLog01";
  private static final String FORMAT = "ToyLog02";
  private static final int SECTOR = 512;
  private static final byte[] ZEROS = new byte[4096];

  private final Path directory = new SimulatedDisk().root();
  private final Path file = directory.resolve("log_inprogress_0");
  private final Random random = new Random(7);
  private byte[] entries = {};
  private byte[] last = {};

  /** Creates four entries, and a fifth that a crash may have interrupted. */
  @BeforeEach
  void createEntries() {
    entries = joined(entry(0, 1), entry(1, 127), entry(2, 128), entry(3, 300));
    last = entry(4, 200);
  }

  /** An entry whose checksum does not end in zero. */
  private byte[] entry(long index, int bytes) {
    return entry(index, bytes, false);
  }

  private byte[] entry(long index, int bytes, boolean endsInZero) {
    while (true) {
      byte[] command = new byte[bytes];
      random.nextBytes(command);
      byte[] entry = LogEntry.of(1, index, command).encoded();
      if ((entry[entry.length - 1] == 0) == endsInZero) {
        return entry;
      }
    }
  }

  private static byte[] mark(long syncedIndex) {
    ByteBuffer mark = ByteBuffer.allocate(SyncMark.BYTES);
    SyncMark.write(mark, syncedIndex, SyncMark.NO_SECRET);
    return mark.array();
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      bytes.writeBytes(part);
    }
    return bytes.toByteArray();
  }

  private static byte[] segment(String format, byte[]... parts) {
    byte[] header = LogEntry.segmentHeader(0, -1).encoded();
    return joined(format.getBytes(StandardCharsets.US_ASCII), header, joined(parts));
  }

  /** Returns the index of the last entry that is kept. */
  private long recover(byte[] content) throws IOException {
    Files.write(file, content);
    long kept = Segment.recover(name()).lastIndex();
    assertThat(Segment.read(name()).lastIndex()).as("in the new file").isEqualTo(kept);
    return kept;
  }

  private SegmentName name() throws IOException {
    return SegmentName.list(directory).getFirst();
  }

  private void assertDamaged(String what, byte[] content) throws IOException {
    Files.write(file, content);
    assertThatThrownBy(() -> Segment.recover(name()))
        .as(what)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file + " is damaged: ");
    assertThat(Files.readAllBytes(file)).as(what).isEqualTo(content);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_FORMAT, FORMAT})
  @DisplayName("All complete entries are kept")
  void completeEntriesAreKept(String format) throws IOException {
    assertThat(recover(segment(format, entries, last))).isEqualTo(4);
    assertThat(recover(segment(format, entries, last, ZEROS))).isEqualTo(4);
    assertThat(recover(segment(format, ZEROS))).isEqualTo(-1);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_FORMAT, FORMAT})
  @DisplayName("An incomplete last entry is removed, wherever the write was interrupted")
  void incompleteEntryIsRemoved(String format) throws IOException {
    for (int written = 1; written < last.length; written++) {
      byte[] torn = Arrays.copyOf(last, written);

      assertThat(recover(segment(format, entries, torn, ZEROS)))
          .as("%d bytes", written)
          .isEqualTo(3);
      assertThat(recover(segment(format, entries, torn)))
          .as("%d bytes at the end of the file", written)
          .isEqualTo(3);
    }
  }

  @Test
  @DisplayName("An entry with garbage is not completed if its checksum agrees by chance")
  void garbageIsNotCompleted() throws IOException {
    byte[] large = entry(4, 3 * SECTOR);
    int start = segment(FORMAT, entries).length;
    int lost = (start / SECTOR + 2) * SECTOR;
    for (int checksumByte = 0; checksumByte < 256; checksumByte++) {
      byte[] torn = segment(FORMAT, entries, Arrays.copyOf(large, large.length - 3), ZEROS);
      Arrays.fill(torn, lost, lost + SECTOR, (byte) 0);
      torn[start + large.length - 4] = (byte) checksumByte;

      assertThat(recover(torn)).isEqualTo(3);
    }
  }

  @Test
  @DisplayName("An entry whose checksum ends in zero is kept if the file ends before that zero")
  void missingZeroAtTheEndOfTheFileIsAdded() throws IOException {
    byte[] entry = entry(4, 200, true);

    assertThat(recover(segment(FORMAT, entries, Arrays.copyOf(entry, entry.length - 1))))
        .isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_FORMAT, FORMAT})
  @DisplayName("A flipped bit is reported as damage, wherever it is")
  void flippedBitIsDamage(String format) throws IOException {
    byte[] log = segment(format, entries, last, ZEROS);
    int end = log.length - ZEROS.length;
    for (int at = 8; at < end; at++) {
      byte[] damaged = log.clone();
      damaged[at] ^= 0x10;

      assertDamaged("byte " + at, damaged);
    }
  }

  @Test
  @DisplayName("A sector of garbage is reported as damage")
  void garbageSectorIsDamage() throws IOException {
    for (int i = 0; i < 500; i++) {
      byte[] log = segment(FORMAT, entries, last, entry(5, 900), ZEROS);
      byte[] garbage = new byte[SECTOR];
      random.nextBytes(garbage);
      System.arraycopy(garbage, 0, log, SECTOR, SECTOR);

      assertDamaged("attempt " + i, log);
    }
  }

  /** Entry 5 is longer than a sector, and the disk loses one of its sectors. */
  private byte[] withLostSector(String format, long syncedIndex) {
    byte[] before = segment(format, entries, mark(3), last);
    byte[] log = joined(before, entry(5, 900), mark(syncedIndex), entry(6, 9), entry(7, 9), ZEROS);
    int lost = (before.length / SECTOR + 1) * SECTOR;
    Arrays.fill(log, lost, lost + SECTOR, (byte) 0);
    return log;
  }

  @Test
  @DisplayName("Everything after a lost sector is removed if no mark shows that it was synced")
  void unsyncedEntriesAfterALostSectorAreRemoved() throws IOException {
    assertThat(recover(withLostSector(FORMAT, 4))).isEqualTo(4);
  }

  @Test
  @DisplayName("A lost sector is reported as damage if a later mark shows that it was synced")
  void lostSyncedSectorIsDamage() throws IOException {
    assertDamaged("with a later mark", withLostSector(FORMAT, 5));
  }

  @Test
  @DisplayName("In the first format, a lost sector before other entries is reported as damage")
  void firstFormatHasNoMarks() throws IOException {
    assertDamaged("in the first format", withLostSector(FIRST_FORMAT, 4));
  }

  @Test
  @DisplayName("An unsynced entry is removed if the disk lost the sector in which it begins")
  void entryWithLostFirstSectorIsRemoved() throws IOException {
    byte[] log = segment(FORMAT, entries, entry(4, 900), ZEROS);
    int start = segment(FORMAT, entries).length;
    Arrays.fill(log, start, (start / SECTOR + 1) * SECTOR, (byte) 0);

    assertThat(recover(log)).isEqualTo(3);
  }

  @Test
  @DisplayName("A zero in the length of an entry is reported as damage if the next bytes exist")
  void zeroInALengthIsDamage() throws IOException {
    byte[] log = segment(FORMAT, entries, last, ZEROS);
    log[segment(FORMAT, entries).length + 1] = 0;

    assertDamaged("second byte of the length", log);
  }

  @Test
  @DisplayName("An interrupted write with the index of another entry is reported as damage")
  void interruptedWriteWithAWrongIndexIsDamage() throws IOException {
    int headerEnd = 2 + RecordExtent.ENTRY_HEADER_BYTES;
    byte[] damaged = last.clone();
    damaged[headerEnd - 1] ^= 0x10;

    for (int written : new int[] {headerEnd, headerEnd + 1, last.length - 4}) {
      assertDamaged(
          written + " bytes", segment(FORMAT, entries, Arrays.copyOf(damaged, written), ZEROS));
    }
  }

  @Test
  @DisplayName("A wrong checksum is reported as damage even if its last bytes are missing")
  void incompleteWrongChecksumIsDamage() throws IOException {
    byte[] damaged = last.clone();
    damaged[last.length - 4] ^= 0x10;

    for (int missing = 1; missing < 3; missing++) {
      byte[] torn = Arrays.copyOf(damaged, last.length - missing);
      assertDamaged(missing + " bytes missing", segment(FORMAT, entries, torn, ZEROS));
    }
  }

  @Test
  @DisplayName("Every flipped bit in the length of a short entry is reported as damage")
  void flippedBitInAShortLengthIsDamage() throws IOException {
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      byte[] damaged = entry(4, 0);
      damaged[0] ^= (byte) (1 << bit);

      assertDamaged("bit " + bit, segment(FORMAT, entries, damaged, ZEROS));
    }
  }

  /** Entries of which the last one ends at this offset in the file. */
  private byte[] entriesUpTo(int offset) {
    int encodingBytes = last.length - 200;
    return joined(entries, entry(4, offset - segment(FORMAT, entries).length - encodingBytes));
  }

  @Test
  @DisplayName("The zeros after an entry that ends with its sector are not a lost sector")
  void entryThatEndsWithItsSectorIsNotTorn() throws IOException {
    byte[] log = segment(FORMAT, entriesUpTo(2 * SECTOR), ZEROS);
    log[2 * SECTOR - 10] ^= 0x10;

    assertDamaged("before the end of the sector", log);
  }

  @Test
  @DisplayName("An entry is removed if the disk lost the sector that contains its index")
  void entryWithLostIndexIsRemoved() throws IOException {
    byte[] log = segment(FORMAT, entriesUpTo(2 * SECTOR - 10), entry(5, 1400), ZEROS);
    Arrays.fill(log, 2 * SECTOR, 3 * SECTOR, (byte) 0);

    assertThat(recover(log)).isEqualTo(4);
  }

  @Test
  @DisplayName("A large torn tail is examined quickly")
  void largeTornTailIsExaminedQuickly() throws IOException {
    // At each offset begins a plausible record of several hundred kilobytes.
    byte[] lengths = new byte[6 << 20];
    Arrays.fill(lengths, (byte) 0x1f);
    for (int at = 0; at < lengths.length; at += 3) {
      lengths[at] = (byte) 0xff;
      lengths[at + 1] = (byte) 0xff;
    }
    byte[] torn = joined(Arrays.copyOf(entry(4, 8 << 20), 30), lengths);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = threads.getCurrentThreadCpuTime();

    assertThat(recover(segment(FIRST_FORMAT, entries, torn))).isEqualTo(3);

    assertThat(threads.getCurrentThreadCpuTime() - start).isLessThan(5_000_000_000L);
  }
}
