package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.storage.Database;
import toystore.db.storage.Migrations;
import toystore.db.storage.RowChecksums;
import toystore.db.storage.Sql;
import toystore.tests.support.disk.ChangedRows;

class RowCheckTest {
  private static Database open(Path file) {
    Migrations none = new Migrations(RowCheckTest.class, List.of());
    return Database.open(file, none, new Database.Sizes(1024, 2), _ -> {});
  }

  /** Adds a row to each of the next two blocks. */
  private static void grow(Database database) {
    String sql =
        "INSERT INTO growing SELECT (SELECT MAX(number) FROM growing) + 512 * X"
            + " FROM SYSTEM_RANGE(1, 2)";
    database.write(transaction -> Sql.update(transaction, sql)).join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE FROM later", "INSERT INTO later VALUES (1000000)"})
  @DisplayName("A table that grows faster than the check does not keep it from the other tables")
  void passesAGrowingTable(String damage, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("rows");
    open(file).close();
    ChangedRows.execute(
        file,
        """
        CREATE TABLE growing(number BIGINT PRIMARY KEY) AS SELECT 512 * X FROM SYSTEM_RANGE(1, 200);
        CREATE TABLE later(number BIGINT PRIMARY KEY) AS SELECT 0
        """);
    try (Database database = open(file)) {
      RowChecksums.open(database);
    }
    ChangedRows.execute(file, damage);

    List<Throwable> found = new ArrayList<>();
    try (Database database = open(file);
        RowCheck check = new RowCheck(RowChecksums.open(database), 500, found::add)) {
      // The check begins at a random block, which is almost always one of the first table.
      for (int step = 0; step < 300 && found.isEmpty(); step++) {
        grow(database);
        check.step();
      }
    }

    assertThat(found).singleElement().asString().contains("table later");
  }
}
