package toystore.db.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL scripts that create and migrate the schema of a node's H2 file. The script with number n
 * migrates schema version n − 1 to version n. A file whose version is higher than the number of
 * scripts is rejected. A released script must never be changed.
 *
 * @param owner a class in the package that contains the scripts as resources
 * @param scripts the resource names of the scripts, in the order of their versions
 * @param required the version that each file gets when it is opened. Later scripts run only when a
 *     node first needs their tables ({@link #applyAll}). Until then, a program that does not know
 *     these scripts can still open the file
 * @param newFileScript a script that runs on a new file before the others, or null. It may only do
 *     a part of their work in a faster way, and must be safe to repeat
 */
public record Migrations(
    Class<?> owner, List<String> scripts, int required, @Nullable String newFileScript) {
  public Migrations {
    scripts = List.copyOf(scripts);
  }

  /** Migrations whose scripts all run when a file is opened. */
  public Migrations(Class<?> owner, List<String> scripts) {
    this(owner, scripts, scripts.size());
  }

  /** Migrations without a script for new files. */
  public Migrations(Class<?> owner, List<String> scripts, int required) {
    this(owner, scripts, required, null);
  }

  /** Returns these migrations with a {@linkplain #newFileScript script for new files}. */
  public Migrations withNewFileScript(String script) {
    return new Migrations(owner, scripts, required, script);
  }

  /**
   * Runs the required scripts whose versions are newer than the schema version of the file.
   *
   * @return the number of scripts that ran
   */
  int apply(Connection connection) throws SQLException {
    return applyUpTo(connection, required);
  }

  /**
   * Runs all scripts whose versions are newer than the schema version of the file. A script
   * commits, so this call must be the only work of its transaction.
   *
   * @return the number of scripts that ran
   */
  public int applyAll(Connection connection) throws SQLException {
    return applyUpTo(connection, scripts.size());
  }

  /** Whether all scripts have run on the file. */
  public boolean areAllApplied(Connection connection) throws SQLException {
    return currentVersion(connection) == scripts.size();
  }

  private int applyUpTo(Connection connection, int wanted) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE IF NOT EXISTS schema_version(version INT PRIMARY KEY, script VARCHAR)");
    }
    int current = currentVersion(connection);
    if (current > scripts.size()) {
      throw new StorageException(
          "the file has schema version "
              + current
              + ", but this program knows only versions up to "
              + scripts.size());
    }
    if (current == 0 && newFileScript != null) {
      try (Statement statement = connection.createStatement()) {
        statement.execute(read(newFileScript));
      }
    }
    for (int version = current + 1; version <= wanted; version++) {
      apply(connection, version, scripts.get(version - 1));
    }
    return Math.max(0, wanted - current);
  }

  private static int currentVersion(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT COALESCE(MAX(version), 0) FROM schema_version")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  private void apply(Connection connection, int version, String script) throws SQLException {
    // H2 commits before each DDL statement, so a crash can interrupt a script halfway. The row with
    // the version is inserted last, so the interrupted script runs again from its beginning. The
    // statements of a script therefore use IF NOT EXISTS.
    try (Statement statement = connection.createStatement();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO schema_version VALUES (?, ?)")) {
      statement.execute(read(script));
      insert.setInt(1, version);
      insert.setString(2, script);
      insert.executeUpdate();
      connection.commit();
    }
  }

  private String read(String script) {
    try (InputStream in = owner.getResourceAsStream(script)) {
      if (in == null) {
        throw new StorageException(
            "schema script " + script + " is missing from the package of " + owner);
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new StorageException("cannot read schema script " + script, e);
    }
  }
}
