package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.db.storage.TestSchemas.execute;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.storage.RowChecksums.TableBlock;
import toystore.tests.support.disk.ChangedRows;
import toystore.tests.support.random.Seeds;

class RowChecksumsTest {
  /** More rows than a start checks. */
  private static final String FILL = "INSERT INTO entries SELECT X, X FROM SYSTEM_RANGE(0, 9999)";

  private final Path file;

  RowChecksumsTest(@TempDir Path directory) {
    file = directory.resolve("rows");
  }

  private Database open(Migrations schema) {
    return Database.open(file, schema, TestSchemas.SMALL, _ -> {});
  }

  private void write(String sql) {
    try (Database database = open(TestSchemas.ENTRIES)) {
      RowChecksums.open(database);
      execute(database, sql);
    }
  }

  private static void checkAll(RowChecksums checksums) {
    TableBlock next = TableBlock.FIRST;
    while (next != null) {
      next = checksums.check(next, 3);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE entries SET index = 6 WHERE number = 5",
        "UPDATE entries SET index = 11 - index WHERE number IN (5, 6)",
        "DELETE FROM entries WHERE number = 511",
        "DELETE FROM entries WHERE number < 512",
        "INSERT INTO entries VALUES (-1, 0)",
        "DELETE FROM row_checksums WHERE block = 1",
        "DELETE FROM row_checksums WHERE block < 0; DELETE FROM entries WHERE number = 5"
      })
  @DisplayName("A start skips old rows unless another program has written, and a pass checks all")
  void findsOldDamage(String damage) throws SQLException {
    write(FILL);
    ChangedRows.execute(file, damage);
    try (Database database = open(TestSchemas.ENTRIES)) {
      assertThatThrownBy(RowChecksums.open(database)::checkAtStart)
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining("table entries");
    }

    try (Database database = open(TestSchemas.ENTRIES)) {
      RowChecksums checksums = RowChecksums.open(database);
      checksums.checkAtStart();
      assertThatThrownBy(() -> checkAll(checksums)).isInstanceOf(DamagedFileException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE entries SET index = 0 WHERE number = 9999",
        "INSERT INTO entries VALUES (1000000, 0)",
        "INSERT INTO log_position VALUES (0, 1, 1)"
      })
  @DisplayName("Each start checks the newest rows of each table")
  void findsNewDamage(String damage) {
    write(FILL);
    try (Database database = open(TestSchemas.ENTRIES)) {
      execute(database, damage);
    }

    try (Database database = open(TestSchemas.ENTRIES)) {
      assertThat(database.wasChangedElsewhere()).isFalse();
      assertThatThrownBy(RowChecksums.open(database)::checkAtStart)
          .isInstanceOf(DamagedFileException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE entries SET index = index + 1", "DELETE FROM entries"})
  @DisplayName("Damage stays visible after the node has overwritten or deleted the row")
  void writesDoNotHideDamage(String later) throws SQLException {
    write("INSERT INTO entries VALUES (0, 777)");
    ChangedRows.execute(file, "UPDATE entries SET index = 0");
    write(later);

    try (Database database = open(TestSchemas.ENTRIES)) {
      assertThatThrownBy(() -> checkAll(RowChecksums.open(database)))
          .isInstanceOf(DamagedFileException.class);
    }
  }

  @Test
  @DisplayName("A schema script may change rows, and its new table gets checksums")
  void followsTheSchema() throws SQLException {
    write(FILL);
    Migrations next = TestSchemas.of("entries.sql", "entries-note.sql", "extras.sql");
    try (Database database = open(next)) {
      RowChecksums checksums = RowChecksums.open(database);
      execute(database, "INSERT INTO extras VALUES (1)");
      checkAll(checksums);
    }
    ChangedRows.execute(file, "DELETE FROM extras");

    try (Database database = open(next)) {
      assertThatThrownBy(RowChecksums.open(database)::checkAtStart).hasMessageContaining("extras");
    }
  }

  @Test
  @DisplayName("Bytes that are no valid text count too")
  void findsChangedBytes() throws SQLException {
    write("CREATE TABLE hashes(hash BINARY(1))");
    write("INSERT INTO hashes VALUES (X'80')");
    ChangedRows.execute(file, "UPDATE hashes SET hash = X'81'");

    try (Database database = open(TestSchemas.ENTRIES)) {
      assertThatThrownBy(RowChecksums.open(database)::checkAtStart).hasMessageContaining("hashes");
    }
  }

  @Test
  @DisplayName("A check beside random writes raises no alarm")
  void agreesBesideWrites() {
    Random random = Seeds.random();
    try (Database database = open(TestSchemas.ENTRIES)) {
      RowChecksums checksums = RowChecksums.open(database);
      CompletableFuture<Void> writes =
          CompletableFuture.allOf(
              IntStream.range(0, 300)
                  .mapToObj(_ -> randomStatement(random) + ";" + randomStatement(random))
                  .map(sql -> database.write(transaction -> execute(transaction, sql)))
                  .toArray(CompletableFuture[]::new));
      while (!writes.isDone()) {
        checkAll(checksums);
      }
      writes.join();
      checkAll(checksums);

      execute(database, "DELETE FROM entries");
      String blocks = "SELECT COUNT(*) FROM row_checksums WHERE block >= -1";
      assertThat(database.<Long>read(c -> Database.queryNumber(c, blocks))).isZero();
    }
  }

  private static String randomStatement(Random random) {
    int first = random.nextInt(-100, 3_000);
    String range = first + " AND " + (first + random.nextInt(60));
    return switch (random.nextInt(3)) {
      case 0 -> "DELETE FROM entries WHERE number BETWEEN " + range;
      case 1 -> "UPDATE entries SET index = index + 1 WHERE number BETWEEN " + range;
      default ->
          "MERGE INTO entries SELECT X, 0 FROM SYSTEM_RANGE(" + range.replace(" AND", ",") + ")";
    };
  }

  @Test
  @DisplayName("The checksum of a row with each type of column is that of release 2.1.0")
  void keepsTheReleasedChecksum() throws SQLException {
    write("CREATE TABLE kinds(a BIGINT, b INT, c UUID, d VARBINARY, e VARCHAR, f BOOLEAN, g INT)");
    write(
        "INSERT INTO kinds VALUES"
            + " (-1, 2, '00000000-0000-0003-0000-000000000004', X'05', 'Füchse', TRUE, NULL)");

    assertThat(ChangedRows.rows(file, "SELECT * FROM row_checksums WHERE block = 0"))
        .containsExactly("KINDS 0 -2307963902810199366");
    try (Database database = open(TestSchemas.ENTRIES)) {
      checkAll(RowChecksums.open(database));
    }
  }
}
