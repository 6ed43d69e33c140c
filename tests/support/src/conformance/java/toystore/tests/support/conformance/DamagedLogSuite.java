package toystore.tests.support.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogEngine;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.StartChecks;
import toystore.tests.support.files.FileTrees;

/** Log files that a crash or a disk has changed. The group has one member. */
@Timeout(180)
public abstract class DamagedLogSuite {
  private static final int SECTOR = 512;
  private static final long FIRST = 0x1122334455667701L;
  private static final long LAST = 0x1122334455667702L;

  private final LogEngine engine;

  protected DamagedLogSuite(LogEngine engine) {
    this.engine = engine;
  }

  @TempDir Path directory;

  @Test
  @DisplayName("A running member notices that its vote or its entries are gone, and are back")
  void missingFilesAreNoticed() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(LAST);
      Path segment = segmentWith(group.raftDirectory(1), LAST);
      for (Path file : List.of(segment, segment.resolveSibling("raft-meta"))) {
        assertThat(group.member(1).log().hasFiles()).isTrue();
        Path aside = Files.move(file, directory.resolve("aside"));
        assertThat(group.member(1).log().hasFiles()).as("without %s", file).isFalse();
        Files.move(aside, file);
      }
    }
  }

  @Test
  @DisplayName("A write that a crash interrupted is left out, and the entries before it are kept")
  void interruptedWriteIsLeftOut() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(FIRST);
      group.submitMany(LAST, 1, 4 * SECTOR);
      // The files of a running member are those of a member that crashes now.
      Path image = directory.resolve("image");
      FileTrees.copy(group.raftDirectory(1), image);
      CheckedLogFiles.Intact whole = intact(engine.open(group.asMember(1), image));
      Path segment = segmentWith(image, LAST);
      byte[] content = Files.readAllBytes(segment);
      int entry = offsetOf(content, LAST);
      for (int end = (entry / SECTOR + 1) * SECTOR; end < entry + 3 * SECTOR; end += SECTOR) {
        byte[] torn = content.clone();
        Arrays.fill(torn, end, torn.length, (byte) 0);
        Files.write(segment, torn);
        assertThat(intact(engine.open(group.asMember(1), image)).lastIndex())
            .as("written up to byte %d, the command is at %d", end, entry)
            .isEqualTo(whole.lastIndex() - 1);
      }
    }
  }

  @Test
  @DisplayName("A write can end after any byte, but an entry with a changed byte is damaged")
  void writeEndsAfterAnyByte() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(FIRST);
      group.submit(LAST);
      Path image = directory.resolve("image");
      FileTrees.copy(group.raftDirectory(1), image);
      long last = intact(engine.open(group.asMember(1), image)).lastIndex();
      Path segment = segmentWith(image, LAST);
      byte[] content = Files.readAllBytes(segment);
      int command = offsetOf(content, LAST);
      int end = content.length;
      while (content[end - 1] == 0) {
        end--;
      }
      for (int written = command - 4; written < end; written++) {
        byte[] torn = content.clone();
        Arrays.fill(torn, written, torn.length, (byte) 0);
        Files.write(segment, torn);
        assertThat(intact(engine.open(group.asMember(1), image)).lastIndex())
            .as("written up to byte %d of %d", written, end)
            .isEqualTo(last - 1);
      }

      // One checksum in 256 ends with a zero, and then looks as if its last byte were missing.
      content[end - 1] = 0;
      content[command] ^= 1;
      Files.write(segment, content);
      assertThat(engine.open(group.asMember(1), image)).isInstanceOf(CheckedLogFiles.Damaged.class);
    }
  }

  @Test
  @DisplayName("A damaged last entry is reported, and the only member can continue without it")
  void damagedLastEntryIsReportedAndHealed() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(FIRST);
      long last = group.submitOnce(LAST).index();
      group.awaitAllHave(List.of(FIRST, LAST));
      group.stop(1);
      damage(group.raftDirectory(1), LAST);

      assertThat(LogSummary.damage(group, 1)).contains("lost");
      assertThat(
              engine
                  .replaceDamaged(group.asMember(1), group.raftDirectory(1), LogPosition.NONE)
                  .lastIndex())
          .isEqualTo(last - 1);

      group.start(1);
      group.submit(3);
      group.awaitAllHave(List.of(FIRST, LAST, 3L));
    }
  }

  @Test
  @DisplayName("A heal keeps the entries after damage to any byte whose changes the data contain")
  void healKeepsEntriesAfterOldDamage() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(FIRST);
      group.submit(1);
      long applied = group.submitOnce(2).index();
      group.submit(3);
      group.submit(LAST);
      group.stop(1);
      Path log = group.raftDirectory(1);
      long last = intact(engine.open(group.asMember(1), log)).lastIndex();
      byte[] content = Files.readAllBytes(segmentWith(log, FIRST));

      for (int offset = 0; offset < offsetOf(content, FIRST) + Long.BYTES; offset++) {
        Path image = directory.resolve("image-" + offset);
        FileTrees.copy(log, image);
        byte[] damaged = content.clone();
        damaged[offset] ^= (byte) 0x81;
        Files.write(segmentWith(image, FIRST), damaged);

        CheckedLogFiles.Intact healed =
            engine.replaceDamaged(group.asMember(1), image, new LogPosition(1, applied));

        assertThat(healed.firstIndex()).as("byte %d", offset).isBetween(0L, applied + 1);
        assertThat(healed.lastIndex()).as("byte %d", offset).isEqualTo(last);
      }
    }
  }

  @Test
  @DisplayName("A heal keeps the segments after damage only if the data contain the damaged entry")
  void healKeepsLaterSegmentsIfDataBridgeTheDamage() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      long damaged = group.submitOnce(FIRST).index();
      group.submit(1);
      group.stop(1);
      group.start(1);
      group.submit(2);
      LogPosition applied = group.member(1).ledger().recoveredPosition();
      group.submit(LAST);
      group.stop(1);
      Path log = group.raftDirectory(1);
      long last = intact(engine.open(group.asMember(1), log)).lastIndex();
      damage(log, FIRST);
      Path image = directory.resolve("image");
      FileTrees.copy(log, image);

      assertThat(engine.replaceDamaged(group.asMember(1), image, LogPosition.NONE).lastIndex())
          .isEqualTo(damaged - 1);
      assertThat(engine.replaceDamaged(group.asMember(1), log, applied).lastIndex())
          .isEqualTo(last);

      group.start(1);
      group.submit(3);
      group.awaitAllHave(List.of(FIRST, 1L, 2L, LAST, 3L));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("If only old entries are damaged, the log begins after them")
  void logBeginsAfterOldDamage() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(FIRST);
      group.submitMany(0, 2_500, 1_024);
      group.awaitAllEqual();
      group.stop(1);
      damage(group.raftDirectory(1), FIRST);

      assertThat(((LogSummary) LogSummary.read(group, 1)).firstIndex()).isGreaterThan(100);
      group.start(1);
      group.submit(LAST);
      assertThat(group.member(1).ledger().ids()).hasSize(2_502).startsWith(FIRST).endsWith(LAST);
    }
  }

  @Test
  @DisplayName("A log without its vote is reported as damaged")
  void missingVoteIsReported() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(1);
      group.stop(1);
      try (Stream<Path> files = Files.walk(group.raftDirectory(1))) {
        Files.delete(files.filter(f -> f.endsWith("raft-meta")).findFirst().orElseThrow());
      }
      assertThat(LogSummary.damage(group, 1)).contains("vote");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("A file that cannot be read now is not damage, and the next start succeeds")
  void unreadableFileIsNotDamage() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submitMany(0, 2_500, 1_024);
      group.awaitAllEqual();
      group.stop(1);
      Object intact = LogSummary.read(group, 1);
      List<Path> files = logFiles(group.raftDirectory(1));
      assertThat(files).hasSizeGreaterThan(3);
      for (Path file : files) {
        Path kept = Files.move(file, directory.resolve("kept"));
        // Even root cannot open a link to itself.
        Files.createSymbolicLink(file, file);

        assertThatThrownBy(() -> LogSummary.read(group, 1))
            .as("%s", file)
            .isInstanceOf(LogStorageException.class)
            .hasMessageContaining(file + " cannot be read now");

        Files.delete(file);
        Files.move(kept, file);
        assertThat(logFiles(group.raftDirectory(1))).isEqualTo(files);
        assertThat(LogSummary.read(group, 1)).isEqualTo(intact);
      }
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("A file that the disk can no longer read is damaged, and can be healed")
  void lostSectorIsDamage() throws IOException {
    // Linux reports the same error for the first page of this file as for a lost sector.
    Path lostSector = Path.of("/proc/self/mem");
    assumeThat(lostSector).exists();
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submitMany(0, 2_500, 1_024);
      group.awaitAllEqual();
      group.stop(1);
      for (Path file : logFiles(group.raftDirectory(1))) {
        if (file.endsWith("raft-meta")) {
          Files.delete(file);
          Files.createSymbolicLink(file, lostSector);
        }
      }
      assertThat(LogSummary.read(group, 1)).isInstanceOf(CheckedLogFiles.Damaged.class);

      Path segment = logFiles(group.raftDirectory(1)).getFirst();
      Files.delete(segment);
      Files.createSymbolicLink(segment, lostSector);
      CheckedLogFiles.Intact healed =
          engine.replaceDamaged(group.asMember(1), group.raftDirectory(1), LogPosition.NONE);
      assertThat(healed.lastIndex() - healed.firstIndex()).isLessThan(2_400);
    }
  }

  /** The files with the vote, the members and the entries. */
  private static List<Path> logFiles(Path log) throws IOException {
    return FileTrees.paths(log).stream()
        .filter(f -> f.getFileName().toString().matches("log_.*|raft-meta|raft-members"))
        .sorted()
        .toList();
  }

  @Test
  @DisplayName("A log that another engine has written is refused")
  void logOfAnotherEngineIsRefused() throws IOException {
    try (TestGroup group = TestGroup.of(engine, directory, 1).startAll()) {
      group.submit(1);
      group.stop(1);
      Files.writeString(group.raftDirectory(1).resolve(StartChecks.ENGINE_FILE), "other");
      assertThatThrownBy(() -> group.start(1))
          .isInstanceOf(LogStorageException.class)
          .hasMessageContaining("written by the engine 'other'")
          .hasMessageContaining("set it to 'other'");
    }
  }

  private static CheckedLogFiles.Intact intact(CheckedLogFiles files) {
    assertThat(files).isInstanceOf(CheckedLogFiles.Intact.class);
    return (CheckedLogFiles.Intact) files;
  }

  /** Changes one byte of the command with this id. */
  private static void damage(Path log, long id) throws IOException {
    Path segment = segmentWith(log, id);
    byte[] content = Files.readAllBytes(segment);
    content[offsetOf(content, id)] ^= 1;
    Files.write(segment, content);
  }

  private static Path segmentWith(Path log, long id) throws IOException {
    for (Path file :
        FileTrees.paths(log).stream()
            .filter(f -> f.getFileName().toString().startsWith("log_"))
            .toList()) {
      if (offsetOf(Files.readAllBytes(file), id) >= 0) {
        return file;
      }
    }
    throw new AssertionError("no file in " + log + " contains the command");
  }

  private static int offsetOf(byte[] content, long id) {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    for (int i = 0; i <= content.length - Long.BYTES; i++) {
      if (bytes.getLong(i) == id) {
        return i;
      }
    }
    return -1;
  }
}
