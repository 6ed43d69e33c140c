package toystore.db.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The SQL scripts that create and migrate the schema of a node's H2 file. The scripts are numbered
 * from 1. The file records the number of each script that has run, and the highest recorded number
 * is the file's schema version. A file whose version is higher than the number of scripts is
 * rejected. A released script must never be changed.
 *
 * @param owner a class in the package that contains the scripts as resources
 * @param scripts the resource names of the scripts, in the order of their versions
 * @param deferred the scripts that run only when a node first needs their tables ({@link
 *     #applyDeferred}), and not when a file is opened. As long as a deferred script has not run, it
 *     does not raise the schema version, so it does not prevent an older release from opening the
 *     file. Later scripts must not use the tables of a deferred script, because they can run before
 *     it
 */
public record Migrations(Class<?> owner, List<String> scripts, Set<String> deferred) {
  private static final Pattern CREATED_TABLE = Pattern.compile("CREATE TABLE IF NOT EXISTS (\\w+)");

  public Migrations {
    scripts = List.copyOf(scripts);
    deferred = Set.copyOf(deferred);
    if (!scripts.containsAll(deferred)) {
      throw new IllegalArgumentException(deferred + " are not all among " + scripts);
    }
  }

  /** Creates migrations without deferred scripts, so that all scripts run when a file is opened. */
  public Migrations(Class<?> owner, List<String> scripts) {
    this(owner, scripts, Set.of());
  }

  /**
   * Runs a deferred script, unless it has already run. Running a script commits the transaction, so
   * the transaction must contain no other work. Call {@link Database#watchNewTables} afterwards.
   *
   * @return whether this call ran the script
   */
  public boolean applyDeferred(Connection connection, String script) throws SQLException {
    if (isApplied(connection, script)) {
      return false;
    }
    run(connection, version(script), script);
    return true;
  }

  /** Whether a script has run on the file. */
  public boolean isApplied(Connection connection, String script) throws SQLException {
    return applied(connection).contains(version(script));
  }

  /**
   * Checks that the file still has every table that the applied scripts have created. H2 opens a
   * file without an error even if damage has removed a table. Without this check, a later statement
   * would fail as if the program had misspelled the table's name.
   *
   * @throws DamagedFileException if a table is missing
   */
  public void requireTables(Database database) {
    List<String> missing = database.readForLog(this::missingTables);
    if (!missing.isEmpty()) {
      throw new DamagedFileException(
          database.file()
              + Database.FILE_SUFFIX
              + " has lost tables: "
              + String.join(", ", missing));
    }
  }

  private List<String> missingTables(Connection connection) throws SQLException {
    List<String> present = TableCopies.names(connection, "SHOW TABLES");
    Set<Integer> applied = applied(connection);
    return scripts.stream()
        .filter(script -> applied.contains(version(script)))
        .flatMap(script -> CREATED_TABLE.matcher(read(script)).results())
        .map(table -> table.group(1))
        .filter(table -> present.stream().noneMatch(table::equalsIgnoreCase))
        .toList();
  }

  private int version(String script) {
    if (!scripts.contains(script)) {
      throw new IllegalArgumentException(script + " is not among " + scripts);
    }
    return scripts.indexOf(script) + 1;
  }

  /**
   * Runs the scripts that have not yet run on the file, except for the deferred scripts.
   *
   * @return the number of scripts that ran
   */
  int apply(Connection connection) throws SQLException {
    Sql.update(
        connection,
        "CREATE TABLE IF NOT EXISTS schema_version(version INT PRIMARY KEY, script VARCHAR)");
    Set<Integer> applied = applied(connection);
    int current = applied.isEmpty() ? 0 : Collections.max(applied);
    if (current > scripts.size()) {
      throw new StorageException(
          "the file has schema version "
              + current
              + ", but this program knows only versions up to "
              + scripts.size());
    }
    if (current > 0) {
      TableCopies.repair(connection);
    }
    int ran = 0;
    for (int version = 1; version <= scripts.size(); version++) {
      String script = scripts.get(version - 1);
      if (!applied.contains(version) && !deferred.contains(script)) {
        // A script can change any row without updating its checksum. So drop all checksums, and
        // RowChecksums will compute them again.
        Sql.update(connection, "DROP TABLE IF EXISTS row_checksums");
        run(connection, version, script);
        ran++;
      }
    }
    return ran;
  }

  private static Set<Integer> applied(Connection connection) throws SQLException {
    return Set.copyOf(
        Sql.list(connection, "SELECT version FROM schema_version", row -> row.getInt(1)));
  }

  private void run(Connection connection, int version, String script) throws SQLException {
    // H2 commits before each DDL statement, so a crash can interrupt a script halfway. The row with
    // the version is inserted last, so the interrupted script runs again from its beginning. The
    // statements of a script therefore use IF NOT EXISTS.
    try (Statement statement = connection.createStatement()) {
      statement.execute(read(script));
    }
    Sql.update(connection, "INSERT INTO schema_version VALUES (?, ?)", version, script);
    connection.commit();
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
