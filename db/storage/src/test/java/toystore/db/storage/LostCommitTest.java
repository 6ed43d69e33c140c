package toystore.db.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.h2.mvstore.DataUtils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.disk.SimulatedDisk;

/** Tests the list of unsynced commits. {@link H2PowerLossTest} tests power losses. */
@Timeout(90)
class LostCommitTest {
  private static final int PAGE_BYTES = 4096;
  private static final String FILE = "db.mv.db";
  private static final String LIST = "db.unsynced";

  @TempDir private Path directory = Path.of("");
  private final FatalErrorRecorder fatal = new FatalErrorRecorder();

  private Database open(Path home) {
    return Database.open(home.resolve("db"), TestSchemas.of(), TestSchemas.SMALL, fatal);
  }

  private static Void change(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t(id INT)");
      return null;
    }
  }

  /** Otherwise the next start would remove what another program has written since. */
  @Test
  @DisplayName("After a normal stop there is no list")
  void normalStopDeletesTheList() {
    try (Database database = open(directory)) {
      database.write(LostCommitTest::change).join();
    }

    assertThat(directory.resolve(LIST)).doesNotExist();
  }

  @Test
  @DisplayName("A commit that a failed sync has dropped is written again at the next start")
  void droppedCommitIsWrittenAgain() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Path file = disk.root().resolve(FILE);
    H2FileRecovery.run(file, () -> 0L);
    try (H2Channel channel = H2Channel.open(file)) {
      channel.write(header("H:2,blockSize:1000,created:1f,format:3"), 0);
      channel.write(chunk(1), 2 * PAGE_BYTES);
      channel.force(true);
      channel.write(chunk(2), 3 * PAGE_BYTES);
      disk.failSyncsAfter(0);
      assertThatThrownBy(() -> channel.force(true)).isInstanceOf(IOException.class);
      disk.endFailures();
    }

    H2FileRecovery.run(file, () -> 2L);

    SimulatedDisk left = disk.afterPowerLoss(new Random(1));
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(left.root().resolve(FILE)));
    assertThat(content.slice(3 * PAGE_BYTES, PAGE_BYTES)).isEqualTo(chunk(2));
  }

  @Test
  @DisplayName("A damaged length in the list does not use up the memory")
  void damagedLengthIsNotAllocated() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Path file = disk.root().resolve(FILE);
    H2FileRecovery.run(file, () -> 0L);
    Files.write(file, header("H:2,blockSize:1000,created:1f,format:3").array());
    ByteBuffer record = ByteBuffer.allocate(UnsyncedWrites.Write.BYTES);
    record.putLong(2 * PAGE_BYTES).putInt(Integer.MAX_VALUE).putInt(0).putLong(1);
    record.putInt(UnsyncedWrites.checksum(record.slice(0, record.position())));
    Path list = disk.root().resolve(LIST);
    Files.write(list, concat(Files.readAllBytes(list), record.array()));
    assertThat(Objects.requireNonNull(UnsyncedWrites.read(list)).writes()).hasSize(1);

    H2FileRecovery.run(file, () -> 0L);

    assertThat(Objects.requireNonNull(UnsyncedWrites.read(list)).writes()).isEmpty();
  }

  /** A host can lose power directly before the store is updated. */
  @Test
  @DisplayName("A torn commit is also removed if the list has the first format")
  void listInFirstFormatIsUsed() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Path file = disk.root().resolve(FILE);
    String start = "H:2,block:2,blockSize:1000,chunk:1,created:1f,format:3,version:1";
    byte[] headers = concat(header(start).array(), header(start).array());
    byte[] torn = concat(chunk(2).array(), new byte[PAGE_BYTES]);
    Files.write(file, concat(headers, concat(chunk(1).array(), torn)));
    ByteBuffer list = ByteBuffer.allocate(36 + UnsyncedWrites.Write.BYTES);
    list.put("ToyWrts1".getBytes(US_ASCII)).putLong(0).putLong(0x1f).putLong(1);
    list.putInt(UnsyncedWrites.checksum(list.slice(0, 32)));
    int checksumOfWholeCommit = 1;
    list.putLong(3 * PAGE_BYTES).putInt(2 * PAGE_BYTES).putInt(checksumOfWholeCommit).putLong(2);
    list.putInt(UnsyncedWrites.checksum(list.slice(36, 24)));
    Files.write(disk.root().resolve(LIST), list.array());

    H2FileRecovery.run(file, () -> 1L);

    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
    assertThat(H2Chunk.version(content.position(3 * PAGE_BYTES))).isEqualTo(-1);
    assertThat(UnsyncedWrites.read(disk.root().resolve(LIST)))
        .isEqualTo(
            new UnsyncedWrites.Content(0, 0x1f, new H2Chunk.Place(1, 2 * PAGE_BYTES), List.of()));
  }

  /** H2 would trust a length in the lost middle of such a commit, and run out of memory. */
  @ParameterizedTest(name = "{0}")
  @DisplayName("H2 never sees a commit whose record in the list is lost")
  @CsvSource({"as the next one, 2", "at the end of the file, 5"})
  void unlistedCommitIsRemovedFirst(String where, int version) throws IOException {
    Path file = new SimulatedDisk().root().resolve(FILE);
    byte[] start = header("H:2,block:2,blockSize:1000,chunk:1,created:1f,version:1").array();
    byte[] synced = block("chunk:1,len:1,version:1,next:3\n").array();
    byte[] unlisted = chunk(version).array();
    if (version > 2) {
      String footer = "chunk:5,len:1,version:5,fletcher:0\n";
      ByteBuffer.wrap(unlisted).put(PAGE_BYTES - 128, footer.getBytes(US_ASCII));
    }
    Files.write(file, concat(concat(start, start), concat(synced, unlisted)));
    UnsyncedWrites.reset(file.resolveSibling(LIST), 0x1f, new H2Chunk.Place(1, 2 * PAGE_BYTES));

    H2FileRecovery.run(
        file,
        () -> {
          ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
          assertThat(H2Chunk.version(content.position(3 * PAGE_BYTES))).as(where).isEqualTo(-1);
          return 1L;
        });
  }

  private static byte[] concat(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  private static ByteBuffer header(String text) {
    int checksum = DataUtils.getFletcher32(text.getBytes(US_ASCII), 0, text.length());
    return block(text + ",fletcher:" + Integer.toHexString(checksum) + "\n");
  }

  private static ByteBuffer chunk(int version) {
    return block("chunk:" + version + ",block:" + (version + 1) + ",version:" + version + "\n");
  }

  private static ByteBuffer block(String text) {
    return ByteBuffer.wrap(Arrays.copyOf(text.getBytes(US_ASCII), PAGE_BYTES));
  }
}
