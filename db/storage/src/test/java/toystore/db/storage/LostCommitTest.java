package toystore.db.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.files.UninterruptibleFile;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.files.FileTrees;

/** Tests which commit a file has after a crash. {@link H2PowerLossTest} tests power losses. */
@Timeout(90)
class LostCommitTest {
  private static final int BLOCK = H2Chunk.BLOCK_BYTES;
  private static final int LIST_HEADER_BYTES = 44;
  private static final String FILE = "db.mv.db";
  private static final String LIST = "db.unsynced";

  @TempDir private Path closed = Path.of("");
  @TempDir private Path crashed = Path.of("");
  private final FatalErrorRecorder fatal = new FatalErrorRecorder();
  private final Random random = new Random(1);

  /** Makes three commits with imitations, of which the second is the last synced one. */
  @BeforeEach
  void writeFiles() throws IOException {
    try (Database database = open(closed)) {
      database.write(this::commit).join();
      database.write(this::commit).join();
      database.checkpoint().join();
      database.write(this::commit).join();
      Files.copy(closed.resolve(FILE), crashed.resolve(FILE));
      Files.copy(closed.resolve(LIST), crashed.resolve(LIST));
    }
  }

  private Database open(Path home) {
    return Database.open(home.resolve("db"), TestSchemas.ENTRIES, TestSchemas.SMALL, fatal);
  }

  private int commit(Connection connection) throws SQLException {
    H2Imitations.createTable(connection);
    for (int row = 0; row < 6; row++) {
      H2Imitations.store(connection, random);
    }
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate("INSERT INTO entries SELECT COUNT(*), 0 FROM entries");
    }
  }

  private long commitsIn(Path home) {
    try (Database database = open(home)) {
      return database.write(LostCommitTest::commits).join();
    }
  }

  private static long commits(Connection connection) throws SQLException {
    assertThat(H2Imitations.changedRows(connection)).isZero();
    return Database.queryNumber(connection, "SELECT COUNT(*) FROM entries");
  }

  private UnsyncedWrites.Content list() throws IOException {
    return Objects.requireNonNull(UnsyncedWrites.read(crashed.resolve(LIST)));
  }

  private int lastCommit() throws IOException {
    return (int) list().writes().getLast().position();
  }

  private static void cut(Path file, int length) throws IOException {
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
  }

  private byte[] flipBit(long position) throws IOException {
    byte[] content = Files.readAllBytes(crashed.resolve(FILE));
    content[(int) position] ^= 1;
    Files.write(crashed.resolve(FILE), content);
    return content;
  }

  private static List<Path> copiesIn(Path home) throws IOException {
    return FileTrees.children(home).stream()
        .filter(file -> file.toString().contains(".overwritten-"))
        .sorted()
        .toList();
  }

  @Test
  @DisplayName("After a normal stop there is no list, and another program can change the file")
  void normalStopDeletesTheList() throws IOException, SQLException {
    assertThat(closed.resolve(LIST)).doesNotExist();
    assertThat(commitsIn(closed)).isEqualTo(3);
    assertThat(copiesIn(closed)).isEmpty();

    try (Connection other =
        DriverManager.getConnection("jdbc:h2:" + closed + "/db;DB_CLOSE_DELAY=0", "sa", "")) {
      commit(other);
    }

    assertThat(commitsIn(closed)).isEqualTo(4);
  }

  @ParameterizedTest(name = "with the list: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("A killed process loses no commit")
  void killLosesNothing(boolean withList) throws IOException {
    if (!withList) {
      Files.delete(crashed.resolve(LIST));
    }

    assertThat(commitsIn(crashed)).isEqualTo(3);
  }

  @Test
  @DisplayName("An append that ends after any block loses only its commit, also without the list")
  void shortAppendLosesOnlyItself() throws IOException {
    byte[] content = Files.readAllBytes(crashed.resolve(FILE));
    byte[] list = Files.readAllBytes(crashed.resolve(LIST));
    for (int end = lastCommit() + BLOCK; end < content.length; end += BLOCK) {
      for (byte[] listed : List.of(list, new byte[0])) {
        Files.write(crashed.resolve(FILE), Arrays.copyOf(content, end));
        Files.write(crashed.resolve(LIST), listed);

        assertThat(commitsIn(crashed)).as("cut at %d", end).isEqualTo(2);
      }
    }
    assertThat(copiesIn(crashed)).hasSize(OverwrittenBytes.KEPT);
  }

  /** H2 would trust a length in the lost middle of such a commit, and run out of memory. */
  @Test
  @DisplayName("H2 never sees a commit whose record in the list is lost")
  void unlistedCommitIsLeftOut() throws IOException {
    cut(crashed.resolve(LIST), LIST_HEADER_BYTES);

    assertThat(commitsIn(crashed)).isEqualTo(2);
  }

  @Test
  @DisplayName("A recovery changes no whole chunk, and its copies give the file as it was")
  void recoveryCanBeUndone() throws IOException {
    int torn = lastCommit();
    byte[] before = flipBit(torn + BLOCK);

    H2FileRecovery.beforeOpening(crashed.resolve(FILE));

    byte[] after = Files.readAllBytes(crashed.resolve(FILE));
    assertThat(Arrays.copyOfRange(after, H2Header.BYTES, after.length))
        .isEqualTo(Arrays.copyOfRange(before, H2Header.BYTES, torn));
    ByteBuffer undone = ByteBuffer.allocate(before.length).put(after);
    for (Path copy : copiesIn(crashed).reversed()) {
      int position = Integer.parseInt(copy.toString().replaceFirst(".*-at-", ""));
      undone.put(position, Files.readAllBytes(copy));
    }
    assertThat(undone.array()).isEqualTo(before);
  }

  @ParameterizedTest(name = "with the list: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("A damaged old chunk leaves the file unchanged, although an older commit is whole")
  void damageDoesNotOpenAnOlderCommit(boolean withList) throws IOException {
    byte[] damaged = flipBit(list().synced().position());
    if (!withList) {
      Files.delete(crashed.resolve(LIST));
    }

    assertThatThrownBy(() -> commitsIn(crashed)).isInstanceOf(DamagedFileException.class);

    assertThat(crashed.resolve(FILE)).hasBinaryContent(damaged);
  }

  @Test
  @DisplayName("A commit that a failed sync has dropped is written again at the next start")
  void droppedCommitIsWrittenAgain() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Path file = disk.root().resolve(FILE);
    byte[] content = Files.readAllBytes(crashed.resolve(FILE));
    int start = lastCommit();
    DurableFiles.replace(file, Arrays.copyOf(content, start));
    DurableFiles.replace(disk.root().resolve(LIST), Files.readAllBytes(crashed.resolve(LIST)));
    try (UninterruptibleFile opened = UninterruptibleFile.open(file, StandardOpenOption.WRITE)) {
      opened.write(ByteBuffer.wrap(content).position(start), start);
      disk.failSyncsAfter(0);
      assertThatThrownBy(() -> opened.force(true)).isInstanceOf(IOException.class);
      disk.endFailures();
    }

    H2FileRecovery.beforeOpening(file);

    assertThat(Files.readAllBytes(disk.afterPowerLoss(random).root().resolve(FILE)))
        .endsWith(Arrays.copyOfRange(content, start, content.length));
  }

  @Test
  @DisplayName("A damaged length in the list does not use up the memory")
  void damagedLengthIsNotAllocated() throws IOException {
    UnsyncedWrites.Write write = new UnsyncedWrites.Write(lastCommit(), Integer.MAX_VALUE, 0, 99);
    UnsyncedWrites.reset(crashed.resolve(LIST), list().fileId(), list().synced());
    append(write);

    assertThat(commitsIn(crashed)).isEqualTo(2);
  }

  /** A host can lose power directly before the store is updated. */
  @Test
  @DisplayName("A torn commit is also left out if the list has the first format")
  void listInFirstFormatIsUsed() throws IOException {
    UnsyncedWrites.Content list = list();
    flipBit(lastCommit() + BLOCK);
    ByteBuffer header = ByteBuffer.allocate(36).put("ToyWrts1".getBytes(US_ASCII));
    header.putLong(0).putLong(list.fileId()).putLong(list.synced().version());
    header.putInt(UnsyncedWrites.checksum(header.slice(0, 32)));
    Files.write(crashed.resolve(LIST), header.array());
    append(list.writes().getLast());

    assertThat(commitsIn(crashed)).isEqualTo(2);
  }

  private void append(UnsyncedWrites.Write write) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(UnsyncedWrites.Write.BYTES).putLong(write.position());
    record.putInt(write.length()).putInt(write.checksum()).putLong(write.version());
    record.putInt(UnsyncedWrites.checksum(record.slice(0, record.position())));
    Files.write(crashed.resolve(LIST), record.array(), StandardOpenOption.APPEND);
    assertThat(list().writes()).containsExactly(write);
  }
}
