package toystore.tests.support.disk;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes rows in the closed H2 file of a replica with plain SQL, so that tests can simulate
 * damaged data. The methods take and return paths without the suffix {@code .mv.db}.
 */
public final class ChangedRows {
  private static final int ATTEMPTS = 1_000;

  private ChangedRows() {}

  /**
   * A test's check of a copy of an H2 file in which one row of {@code table} was changed or
   * deleted.
   */
  @FunctionalInterface
  public interface Check {
    void run(Path copy, String table) throws Exception;
  }

  /**
   * Runs the check on two damaged copies of the file for each table. In the first copy, one random
   * row of the table is changed. In the second copy, one random row is deleted.
   */
  public static void inEachTable(Path file, Random random, Check check)
      throws IOException, SQLException {
    String tables =
        "SELECT table_name FROM information_schema.tables"
            + " WHERE table_schema = 'PUBLIC' AND table_type = 'BASE TABLE' ORDER BY 1";
    for (String table : rows(file, tables)) {
      for (boolean delete : List.of(false, true)) {
        Path copy = copy(file);
        String what = changeOne(copy, table, delete, random);
        try {
          check.run(copy, table);
        } catch (Exception | AssertionError e) {
          throw new AssertionError("after " + what, e);
        }
      }
    }
  }

  /** Copies an H2 file into a new directory beside the file, and returns the path of the copy. */
  public static Path copy(Path file) throws IOException {
    Path directory = Files.createTempDirectory(requireNonNull(file.getParent()), "copy");
    Path copy = directory.resolve(file.getFileName());
    Files.copy(Path.of(file + ".mv.db"), Path.of(copy + ".mv.db"));
    return copy;
  }

  /** Executes one or more SQL statements, separated by semicolons. */
  public static void execute(Path file, String sql) throws SQLException {
    try (Connection connection = connect(file, "");
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Runs a query, and returns each row as one string in which spaces separate the columns. */
  public static List<String> rows(Path file, String sql) throws SQLException {
    try (Connection connection = connect(file, ";ACCESS_MODE_DATA=r");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> all = new ArrayList<>();
      while (rows.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          row.add(rows.getString(i));
        }
        all.add(String.join(" ", row));
      }
      return all;
    }
  }

  private static Connection connect(Path file, String settings) throws SQLException {
    // DB_CLOSE_DELAY=0 overrides a setting that is stored in the file. That setting would keep the
    // database open after its last connection is closed.
    String url =
        "jdbc:h2:" + file + ";IFEXISTS=TRUE;MAX_COMPACT_TIME=0;DB_CLOSE_DELAY=0" + settings;
    return DriverManager.getConnection(url, "sa", "");
  }

  /** Changes or deletes one random row of a table, and returns the SQL statement that did so. */
  private static String changeOne(Path file, String table, boolean delete, Random random)
      throws SQLException {
    List<String> keys = rows(file, "SELECT _ROWID_ FROM " + table + " ORDER BY _ROWID_");
    if (keys.isEmpty()) {
      throw new AssertionError("the test must give the table " + table + " a row");
    }
    try (Connection connection = connect(file, "");
        Statement statement = connection.createStatement()) {
      for (int i = 0; i < ATTEMPTS; i++) {
        String where = " WHERE _ROWID_ = " + keys.get(random.nextInt(keys.size()));
        if (delete) {
          statement.execute("DELETE FROM " + table + where);
          return "DELETE FROM " + table + where;
        }
        ResultSet row = statement.executeQuery("SELECT * FROM " + table + where);
        row.next();
        int column = 1 + random.nextInt(row.getMetaData().getColumnCount());
        Object other = other(row.getObject(column), random);
        String name = row.getMetaData().getColumnName(column);
        String sql = "UPDATE " + table + " SET \"" + name + "\" = ?" + where;
        if (other != null && tryUpdate(connection, sql, other)) {
          return sql;
        }
      }
    }
    throw new AssertionError("the constraints of " + table + " refuse every change");
  }

  private static boolean tryUpdate(Connection connection, String sql, Object value)
      throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      update.setObject(1, value);
      return update.executeUpdate() == 1;
    } catch (SQLIntegrityConstraintViolationException _) {
      return false;
    }
  }

  private static @Nullable Object other(@Nullable Object value, Random random) {
    return switch (value) {
      case null -> null;
      case Long number -> number - random.nextInt(1, 20);
      case Integer number -> number - random.nextInt(1, 20);
      case Boolean flag -> !flag;
      case UUID id -> new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() ^ 1);
      case String text -> (text.startsWith("0") ? "1" : "0") + text.replaceFirst("^.", "");
      case byte[] bytes -> {
        bytes[random.nextInt(bytes.length)] ^= 1;
        yield bytes;
      }
      default -> throw new AssertionError("cannot change a " + value.getClass());
    };
  }
}
