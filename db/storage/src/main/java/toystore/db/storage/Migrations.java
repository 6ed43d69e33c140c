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
 * The SQL scripts that create and migrate the schema of a node's H2 file. The file records the
 * number of each script that has run, and the highest one is its schema version. A file whose
 * version is higher than the number of scripts is rejected. A released script must never be
 * changed.
 *
 * @param owner a class in the package that contains the scripts as resources
 * @param scripts the resource names of the scripts, in the order of their versions
 * @param deferred the scripts that run only when a node first needs their tables ({@link
 *     #applyDeferred}), and not when a file is opened. Until then, such a script does not keep an
 *     older program from opening the file. Later scripts run without it, so they must not use its
 *     tables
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

  /** Migrations whose scripts all run when a file is opened. */
  public Migrations(Class<?> owner, List<String> scripts) {
    this(owner, scripts, Set.of());
  }

  /**
   * Runs a deferred script, unless it has run. A script commits, so this call must be the only work
   * of its transaction. Call {@link Database#watchNewTables} afterwards.
   *
   * @return whether the script ran now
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
   * Requires the tables of all scripts that have run. H2 opens a file in which damage has removed a
   * table, and a statement then fails as if the program had misspelled its name.
   *
   * @throws DamagedFileException if one is missing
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
   * Runs the scripts that the file lacks, except for the deferred ones.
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
        // A script can change any row, so RowChecksums must begin anew.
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
