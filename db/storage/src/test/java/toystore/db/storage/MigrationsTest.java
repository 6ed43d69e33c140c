package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.db.storage.TestSchemas.execute;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.disk.SimulatedDisk;

class MigrationsTest {
  @TempDir Path directory;

  private final FatalErrorRecorder fatal = new FatalErrorRecorder();

  @Test
  @DisplayName("A new file gets all schema versions in order")
  void newFileGetsAllVersionsInOrder() {
    try (Database database = open(TestSchemas.ENTRIES_WITH_NOTE)) {
      assertThat(strings(database, "SELECT script FROM schema_version ORDER BY version"))
          .containsExactly("entries.sql", "entries-note.sql");
    }
  }

  @Test
  @DisplayName("A file with an older schema is migrated and keeps its rows")
  void olderFileIsMigratedAndKeepsItsRows() {
    try (Database old = open(TestSchemas.ENTRIES)) {
      old.write(c -> execute(c, "INSERT INTO entries VALUES (7, 70)")).join();
    }
    try (Database upgraded = open(TestSchemas.ENTRIES_WITH_NOTE)) {
      assertThat(strings(upgraded, "SELECT number || ' ' || index || ' ' || note FROM entries"))
          .containsExactly("7 70 none");
    }
    try (Database again = open(TestSchemas.ENTRIES_WITH_NOTE)) {
      assertThat(strings(again, "SELECT version FROM schema_version ORDER BY version"))
          .containsExactly("1", "2");
    }
  }

  @Test
  @DisplayName("A file with a newer schema is rejected and not changed")
  void newerFileIsRejectedUnchanged() {
    open(TestSchemas.ENTRIES_WITH_NOTE).close();
    assertThatThrownBy(() -> open(TestSchemas.ENTRIES).close())
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("db.mv.db")
        .hasMessageContaining(
            "the file has schema version 2, but this program knows only versions up to 1");
    try (Database database = open(TestSchemas.ENTRIES_WITH_NOTE)) {
      assertThat(strings(database, "SELECT MAX(version) FROM schema_version")).containsExactly("2");
    }
  }

  @Test
  @DisplayName("A script that a crash interrupted runs again")
  void interruptedScriptRunsAgain() {
    try (Database old = open(TestSchemas.ENTRIES)) {
      // This is the file after a crash between the script and the insertion of the version row.
      old.write(c -> execute(c, "ALTER TABLE entries ADD COLUMN note VARCHAR(64) DEFAULT 'none'"))
          .join();
    }
    try (Database upgraded = open(TestSchemas.ENTRIES_WITH_NOTE)) {
      assertThat(strings(upgraded, "SELECT MAX(version) FROM schema_version")).containsExactly("2");
    }
  }

  @Test
  @DisplayName("The error message contains the name of a missing script")
  void missingScriptIsNamed() {
    assertThatThrownBy(() -> open(TestSchemas.of("entries.sql", "nowhere.sql")).close())
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("nowhere.sql");
  }

  @Test
  @DisplayName("A later script does not force a deferred one, which can still run afterwards")
  void laterScriptLeavesDeferredOneOut() {
    Migrations migrations =
        new Migrations(
            TestSchemas.class,
            List.of("entries.sql", "extras.sql", "entries-note.sql"),
            Set.of("extras.sql"));
    open(migrations).close();
    try (Database database = open(migrations)) {
      assertThat(strings(database, "SHOW TABLES")).contains("ENTRIES").doesNotContain("EXTRAS");
      assertThat(strings(database, "SELECT COUNT(note) FROM entries")).containsExactly("0");
      assertThat(database.write(c -> migrations.applyDeferred(c, "extras.sql")).join()).isTrue();
    }
    try (Database database = open(migrations)) {
      assertThat(strings(database, "SHOW TABLES")).contains("EXTRAS");
      assertThat(database.write(c -> migrations.applyDeferred(c, "extras.sql")).join()).isFalse();
    }
  }

  @Test
  @DisplayName(
      "A table keeps its rows and constraints if a crash interrupts the addition of a column")
  void addedColumnSurvivesEachCrash() {
    SimulatedDisk disk = new SimulatedDisk();
    onDisk(
        disk,
        TestSchemas.ENTRIES,
        c ->
            execute(
                c,
                "CREATE UNIQUE INDEX by_index ON entries(index);"
                    + " ALTER TABLE entries ADD CHECK (index > 0);"
                    + " INSERT INTO entries SELECT x, x FROM SYSTEM_RANGE(1, 300)"));
    List<SimulatedDisk> crashes = new ArrayList<>();
    disk.beforeEachChange(() -> crashes.add(SimulatedDatabase.afterKill(disk)));
    onDisk(disk, TestSchemas.ENTRIES_WITH_NOTE, _ -> true);

    assertThat(crashes).hasSizeGreaterThan(5);
    assertThat(IntStream.range(0, crashes.size()))
        .allSatisfy(crash -> {
          onDisk(
              crashes.get(crash),
              TestSchemas.ENTRIES_WITH_NOTE,
              c -> {
                assertThat(Database.queryNumber(c, "SELECT COUNT(note) FROM entries"))
                    .isEqualTo(300);
                assertThat(
                        Database.queryNumber(
                            c,
                            "SELECT COUNT(*) FROM information_schema.tables WHERE table_name LIKE 'ENTRIES%'"))
                    .isOne();
                for (String row : List.of("1, 999", "999, 1", "999, 0")) {
                  assertThatThrownBy(() ->
                          execute(c, "INSERT INTO entries(number, index) VALUES (" + row + ")"))
                      .hasMessageContaining("violation");
                }
                return execute(c, "DROP INDEX by_index");
              });
        });
  }

  private void onDisk(SimulatedDisk disk, Migrations migrations, DatabaseWork<Boolean> work) {
    try (var file = new SimulatedDatabase(disk, migrations, fatal)) {
      file.write(work);
    }
  }

  private Database open(Migrations migrations) {
    return Database.open(directory.resolve("db"), migrations, TestSchemas.SMALL, fatal);
  }

  private static List<String> strings(Database database, String sql) {
    return database.read(connection -> {
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery(sql)) {
        List<String> strings = new ArrayList<>();
        while (rows.next()) {
          strings.add(rows.getString(1));
        }
        return strings;
      }
    });
  }
}
