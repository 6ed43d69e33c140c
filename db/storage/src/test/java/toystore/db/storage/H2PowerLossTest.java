package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import org.h2.store.fs.FilePath;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.tests.support.disk.SimulatedDisk;

/**
 * Runs H2 on a disk in memory, which loses power at any write or sync. Some rows imitate the
 * headers of the files. The system properties {@code storage.power-losses} and {@code seed} set the
 * number of power losses and the seed.
 */
@Timeout(1800)
@Tag("slow")
class H2PowerLossTest {
  private static final int POWER_LOSSES = Integer.getInteger("storage.power-losses", 80);
  private static final int TABLES = 3;
  private static final int ROWS = 300;
  private static final int MAX_STEPS = 12;

  private Random random = new Random();
  private final FatalErrorRecorder fatal = new FatalErrorRecorder();

  private boolean largeCommits;

  /** The value in the file at its last completed sync. */
  private long synced;

  /** The value that the running transaction writes, or the last one wrote. */
  private long written;

  /** No two transactions write the same value. */
  private long last;

  /** What a power loss left, and which values it may contain. */
  private record Left(SimulatedDisk disk, long oldest, long newest) {}

  private @Nullable Left left;

  @Test
  @DisplayName(
      "Whenever the power fails, the file has a whole commit that is not older than the sync")
  void fileSurvivesEachPowerLoss() throws IOException {
    losePowerRepeatedly(Long.getLong("seed", System.nanoTime()));
  }

  @Test
  @DisplayName("That also holds for large transactions, in the middle of which H2 writes")
  void largeTransactionsSurviveEachPowerLoss() throws IOException {
    largeCommits = true;
    losePowerRepeatedly(Long.getLong("seed", System.nanoTime()));
  }

  /** After 75 losses, a torn commit lies where its predecessor predicts the next one. */
  @Test
  @DisplayName(
      "Without the list, the file does not open at a commit that an earlier crash has torn")
  void undoneCommitIsNotChosen() throws IOException {
    losePowerRepeatedly(11_457_256_711_439L);
  }

  private void losePowerRepeatedly(long seed) throws IOException {
    System.out.println("seed " + seed);
    random = new Random(seed);
    SimulatedDisk disk = new SimulatedDisk();
    // A node that loses power while it creates its file creates a new one.
    work(disk, "new");
    for (int loss = 0; loss < POWER_LOSSES; loss++) {
      losePowerAtAnyChange(disk);
      work(disk, "disk" + loss);
      Left next = left == null ? new Left(disk.afterPowerLoss(random), synced, written) : left;
      left = null;
      disk = next.disk();
      synced = next.oldest();
      written = next.newest();
    }
    fatal.assertNone();
  }

  private void losePowerAtAnyChange(SimulatedDisk disk) {
    int changes = 1 + random.nextInt(1 << random.nextInt(9));
    int[] count = {0};
    disk.beforeEachChange(() -> {
      if (++count[0] == changes) {
        left = new Left(disk.afterPowerLoss(random), synced, written);
      }
    });
  }

  /** Opens the file, checks it, and changes it until the power fails. */
  private void work(SimulatedDisk disk, String scheme) throws IOException {
    FilePath root = SimulatedH2Path.register(scheme, disk);
    H2File file = new H2File(disk.root().resolve("db"), scheme + ":/db", 1_024);
    WriterThread writer = WriterThread.open(file, TestSchemas.of(), new FirstFailure(fatal));
    try {
      long found = writer.submit(H2PowerLossTest::value).join();
      assertThat(found).as(scheme).isBetween(synced, written);
      assertThat(writer.submit(H2Imitations::changedRows).join()).as(scheme).isZero();
      // The start has synced what it found.
      synced = found;
      written = found;
      if (largeCommits) {
        int bytes = 20_000 << random.nextInt(4);
        writer.submit(connection -> LargeCommits.beginAt(bytes, connection)).join();
      }
      for (int step = 0; left == null && step < MAX_STEPS; step++) {
        change(writer, disk);
      }
    } finally {
      writer.close();
      FilePath.unregister(root);
    }
  }

  private void change(WriterThread writer, SimulatedDisk disk) throws IOException {
    switch (random.nextInt(10)) {
      case 0 -> {
        writer.sync().join();
        synced = written;
        if (left == null && random.nextInt(4) == 0) {
          // A normal stop of release 1.2.0 leaves such a file: nothing names its newest commit.
          left = new Left(disk.afterPowerLoss(random), synced, written);
          Files.delete(left.disk().root().resolve("db.unsynced"));
        }
      }
      case 2, 3 -> writer.submit(connection -> H2Imitations.store(connection, random)).join();
      case 1 -> writer.submit(c -> WriterConnection.store(c).compact(90, 1 << 20)).join();
      default -> {
        long next = ++last;
        written = next;
        int changed = random.nextInt(TABLES) + 1;
        writer.submit(connection -> setValue(connection, next, changed)).join();
      }
    }
  }

  /** The value of the last transaction. Checks that the file contains this whole transaction. */
  private static long value(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      // H2 may then reuse the space of replaced data at once.
      statement.execute("SET RETENTION_TIME 0");
      statement.execute("CREATE TABLE IF NOT EXISTS latest(v BIGINT, changed INT)");
      H2Imitations.createTable(connection);
      for (int table = 0; table < TABLES; table++) {
        statement.execute(
            "CREATE TABLE IF NOT EXISTS t"
                + table
                + "(id INT PRIMARY KEY, v BIGINT, text VARCHAR)");
      }
    }
    long value = Database.queryNumber(connection, "SELECT COALESCE(MAX(v), 0) FROM latest");
    long changed = Database.queryNumber(connection, "SELECT COALESCE(MAX(changed), 0) FROM latest");
    for (int table = 0; table < TABLES; table++) {
      String rows = "SELECT COUNT(*) FROM t" + table + " WHERE text = REPEAT('x', MOD(v, 300))";
      long expected = Database.queryNumber(connection, "SELECT COUNT(*) FROM t" + table);
      assertThat(Database.queryNumber(connection, rows)).isEqualTo(expected);
      if (table < changed) {
        String same = "SELECT COUNT(*) FROM t" + table + " WHERE v = " + value;
        assertThat(Database.queryNumber(connection, same)).isEqualTo(ROWS);
      }
    }
    return value;
  }

  /** Sets all rows of some tables to the same value, which fills many pages. */
  private static int setValue(Connection connection, long value, int tables) throws SQLException {
    for (int table = 0; table < tables; table++) {
      try (PreparedStatement merge =
          connection.prepareStatement(
              "MERGE INTO t"
                  + table
                  + " SELECT x, ?1, REPEAT('x', MOD(?1, 300)) FROM SYSTEM_RANGE(1, "
                  + ROWS
                  + ")")) {
        merge.setLong(1, value);
        merge.executeUpdate();
      }
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("DELETE FROM latest");
      return statement.executeUpdate("INSERT INTO latest VALUES (" + value + ", " + tables + ")");
    }
  }
}
