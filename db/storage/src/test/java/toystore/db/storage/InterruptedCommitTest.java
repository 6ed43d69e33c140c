package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.db.storage.TestSchemas.execute;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.disk.SimulatedDisk;

/** Ends the process at each write of a transaction for which H2 writes several chunks. */
@Timeout(120)
class InterruptedCommitTest {
  private static final Migrations NO_SCRIPTS = TestSchemas.of();

  private static final String SET_UP =
      """
      CREATE TABLE toys(name VARCHAR PRIMARY KEY, stock INT);
      CREATE TABLE sales(number INT PRIMARY KEY);
      CREATE TABLE place(entry INT);
      INSERT INTO toys SELECT 'toy ' || x, x FROM SYSTEM_RANGE(1, 100);
      INSERT INTO place VALUES (1)\
      """;

  /** Changes some rows twice, and writes the log position last, as {@link WriteBehind} does. */
  private static final String SALE =
      """
      INSERT INTO sales SELECT x FROM SYSTEM_RANGE(1, 150);
      UPDATE toys SET stock = stock - 1;
      DELETE FROM toys WHERE MOD(stock, 7) = 0;
      INSERT INTO toys SELECT 'new toy ' || x, 5 FROM SYSTEM_RANGE(1, 30);
      DELETE FROM sales WHERE number > 140;
      UPDATE place SET entry = 2\
      """;

  private final FatalErrorRecorder fatal = new FatalErrorRecorder();

  @TempDir Path directory;

  private String before = "";
  private String after = "";

  @AfterEach
  void nothingWasFatal() {
    fatal.assertNone();
  }

  @Test
  @DisplayName("After a crash at any write, the file has the whole transaction or nothing of it")
  void crashLeavesAllOrNothing() {
    Set<String> found = new HashSet<>();
    for (SimulatedDisk crash : crashesOfSale()) {
      found.add(requireWhole(crash));
    }
    assertThat(found).containsExactlyInAnyOrder(before, after);
  }

  @Test
  @DisplayName("A further crash at any write of the next start changes nothing about that")
  void crashDuringRecoveryLeavesNothing() {
    List<SimulatedDisk> first = crashesOfSale();
    SimulatedDisk disk = first.get(first.size() - 8);
    List<SimulatedDisk> second = crashesOf(disk);
    try (var file = new SimulatedDatabase(disk, NO_SCRIPTS, fatal)) {
      assertThat(file.write(InterruptedCommit::wasUndone)).isTrue();
    }

    assertThat(second).hasSizeGreaterThan(10);
    second.forEach(crash -> assertThat(requireWhole(crash)).isEqualTo(before));
  }

  /**
   * Release 2.0.0 opened such a file with the part of the transaction that H2 had reached. If the
   * position was still the old one, its catalog deleted the later rows that it saw.
   */
  @Test
  @DisplayName("The file is also right if release 2.0.0 has opened and changed it after the crash")
  void fileThatTheLastReleaseHasChangedIsRight() throws Exception {
    Set<String> seen = new HashSet<>();
    int wholeButOpen = 0;
    for (SimulatedDisk crash : crashesOfSale()) {
      Path file = Files.createTempDirectory(directory, "crash").resolve("db.mv.db");
      Files.write(file, Files.readAllBytes(crash.root().resolve("db.mv.db")));
      String expected = before;
      String url = "jdbc:h2:" + file.resolveSibling("db") + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE";
      try (Connection old = DriverManager.getConnection(url, H2File.USER, H2File.PASSWORD)) {
        seen.add(content(old));
        if (Database.queryNumber(old, "SELECT entry FROM place") == 1) {
          execute(old, "DELETE FROM sales WHERE number <= 140");
        } else {
          wholeButOpen += hasUndoLog(old) ? 1 : 0;
          execute(old, "UPDATE toys SET stock = 0; UPDATE place SET entry = 3");
          expected = content(old);
        }
        execute(old, "SHUTDOWN IMMEDIATELY");
      }
      try (Database database =
          Database.open(file.resolveSibling("db"), NO_SCRIPTS, TestSchemas.SMALL, fatal)) {
        assertThat(database.read(InterruptedCommitTest::content)).isEqualTo(expected);
        assertThat(database.write(InterruptedCommitTest::hasUndoLog).join()).isFalse();
      }
    }
    // Both fail once H2 itself finishes an interrupted commit.
    assertThat(seen).as("contents that H2 shows by itself").hasSizeGreaterThan(5);
    assertThat(wholeButOpen).isPositive();
  }

  /**
   * The table has no second index. After a crash while H2 builds one, H2 miscounts the pages of its
   * temporary maps, which does no harm but fails one of its assertions.
   */
  @Test
  @DisplayName("A crash at any write while a large table gets a column loses no row")
  void largeTableSurvivesItsMigration() {
    SimulatedDisk disk = new SimulatedDisk();
    List<SimulatedDisk> crashes;
    try (var file = new SimulatedDatabase(disk, TestSchemas.ENTRIES, fatal)) {
      file.write(c -> execute(c, "INSERT INTO entries SELECT x, x FROM SYSTEM_RANGE(1, 3000)"));
      file.write(c -> LargeCommits.beginAt(100_000, c));
      crashes = crashesOf(disk);
      file.write(TestSchemas.ENTRIES_WITH_NOTE::apply);
    }

    int undone = 0;
    for (SimulatedDisk crash : crashes) {
      try (var file = new SimulatedDatabase(crash, TestSchemas.ENTRIES_WITH_NOTE, fatal)) {
        undone += file.write(InterruptedCommit::wasUndone) ? 1 : 0;
      }
      // H2 reads the schema only when it opens the file.
      try (var file = new SimulatedDatabase(crash, TestSchemas.ENTRIES_WITH_NOTE, fatal)) {
        String rows = "SELECT COUNT(note) FROM entries WHERE index = number";
        assertThat((long) file.write(c -> Database.queryNumber(c, rows))).isEqualTo(3000);
      }
    }
    assertThat(undone).isPositive();
  }

  @Test
  @DisplayName("A read that fails in the middle of a commit leaves nothing of the transaction")
  void failedReadLeavesNothing() {
    SimulatedDisk disk = new SimulatedDisk();
    try (var file = new SimulatedDatabase(disk, NO_SCRIPTS, _ -> {})) {
      file.write(c -> execute(c, SET_UP));
      before = file.write(InterruptedCommitTest::content);
      DatabaseWork<Boolean> sale =
          c -> {
            execute(c, SALE);
            // A large transaction has pages that are only in the file when its commit begins.
            WriterConnection.store(c).commit();
            WriterConnection.store(c).setCacheSize(1_024);
            disk.failOneReadAfter(6);
            return true;
          };
      assertThatThrownBy(() -> file.write(sale)).hasRootCauseMessage("Input/output error");
    }

    try (var file = new SimulatedDatabase(disk, NO_SCRIPTS, fatal)) {
      assertThat(file.write(InterruptedCommitTest::content)).isEqualTo(before);
    }
  }

  /** H2 writes some chunks before the commit, and then one for each page that it commits. */
  private List<SimulatedDisk> crashesOfSale() {
    SimulatedDisk disk = new SimulatedDisk();
    try (var file = new SimulatedDatabase(disk, NO_SCRIPTS, fatal)) {
      file.write(c -> execute(c, SET_UP));
      before = file.write(InterruptedCommitTest::content);
      List<SimulatedDisk> crashes = crashesOf(disk);
      file.write(
          c -> LargeCommits.beginAt(50_000, c) && !execute(c, SALE) && LargeCommits.beginAt(1, c));
      after = file.write(InterruptedCommitTest::content);
      return List.copyOf(crashes);
    }
  }

  /** Returns a list that gets what a kill would leave before each later change of the disk. */
  private static List<SimulatedDisk> crashesOf(SimulatedDisk disk) {
    List<SimulatedDisk> crashes = new ArrayList<>();
    disk.beforeEachChange(() -> crashes.add(SimulatedDatabase.afterKill(disk)));
    return crashes;
  }

  /** Returns the content. If the sale is missing, it must be possible to repeat it. */
  private String requireWhole(SimulatedDisk crash) {
    try (var file = new SimulatedDatabase(crash, NO_SCRIPTS, fatal)) {
      String found = file.write(InterruptedCommitTest::content);
      assertThat(found).isIn(before, after);
      assertThat(file.write(InterruptedCommitTest::hasUndoLog)).isFalse();
      if (found.equals(before)) {
        file.write(c -> execute(c, SALE));
        assertThat(file.write(InterruptedCommitTest::content)).isEqualTo(after);
      }
      return found;
    }
  }

  /** While a transaction stays open, H2 frees no space in the file. */
  private static boolean hasUndoLog(Connection connection) throws SQLException {
    var store = WriterConnection.store(connection);
    return store.getMapNames().stream()
        .anyMatch(name -> name.startsWith("undoLog") && store.hasData(name));
  }

  /** All rows, and the keys of the index of names. */
  private static String content(Connection connection) throws SQLException {
    List<List<String>> results = new ArrayList<>();
    for (String query :
        List.of(
            "SELECT name || ':' || stock FROM toys USE INDEX () ORDER BY 1",
            "SELECT name FROM toys WHERE name > '' ORDER BY name",
            "SELECT number FROM sales ORDER BY number",
            "SELECT COUNT(*) FROM sales",
            "SELECT entry FROM place")) {
      results.add(TableCopies.names(connection, query));
    }
    return results.toString();
  }
}
