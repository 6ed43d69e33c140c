package toystore.db.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.h2.store.fs.FilePath;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;

/**
 * An H2 file. The methods of this record open connections to the file.
 *
 * @param path the path without the suffix {@code .mv.db}, which H2 appends
 * @param h2Path the same path in the form for the JDBC URL, with a prefix that selects H2's file
 *     system implementation
 * @param cacheKb size of H2's page cache, in KiB
 */
record H2File(Path path, String h2Path, int cacheKb) {
  /** The suffix that H2 appends to the name of a database file. */
  static final String SUFFIX = ".mv.db";

  static final String USER = "sa";
  static final String PASSWORD = "";

  private static final String URL_PREFIX = "jdbc:h2:";
  // The URL prefix that makes H2 access the file through H2Path. With H2's standard prefix "file",
  // an interrupt of a reading thread would close the file for all threads.
  private static final String TYPE = H2Path.SCHEME + ":";
  // QUERY_CACHE_SIZE is raised because H2 caches only eight parsed statements by default. A
  // transaction of the catalog has more than eight statements, so H2 would parse all of them again
  // for each transaction.
  private static final String SETTINGS =
      ";WRITE_DELAY=0;MAX_COMPACT_TIME=0;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE"
          + ";QUERY_CACHE_SIZE=32";

  static {
    // Turn off H2's cache of recently used values, in which H2 would look up each value. Ids,
    // hashes and numbers never repeat, so the cache would only keep them alive through garbage
    // collections.
    System.setProperty("h2.objectCache", "false");
  }

  /**
   * Describes the file at a path without opening the file.
   *
   * @param cacheKb size of H2's page cache, in KiB
   * @throws StorageException if the path contains a backslash, because H2 would then use a file at
   *     another path
   */
  static H2File at(Path path, int cacheKb) {
    Path real = withoutLinks(path.toAbsolutePath());
    if (real.toString().contains("\\")) {
      throw new StorageException(path + ": H2 cannot use a path that contains a backslash");
    }
    FilePath.register(new H2Path());
    return new H2File(path, SemicolonPath.inUrl(TYPE + real), cacheKb);
  }

  /**
   * Resolves the symbolic links in the directory part of a path. H2 identifies an open database by
   * its real path, which it determines for each new connection. If the URL contained a link and the
   * link's target were deleted, a new connection would look for a different database.
   */
  private static Path withoutLinks(Path path) {
    try {
      return Objects.requireNonNull(path.getParent()).toRealPath().resolve(path.getFileName());
    } catch (IOException _) {
      return path;
    }
  }

  /** The JDBC URL, which contains all settings of H2. */
  String url() {
    return URL_PREFIX + h2Path + SETTINGS + ";CACHE_SIZE=" + cacheKb;
  }

  /** The path of the file with the suffix that H2 appends, for messages. */
  String name() {
    return path + SUFFIX;
  }

  /**
   * Opens the connection of the writer thread. This method creates the file if it does not exist,
   * and migrates an older file to the newest schema version.
   */
  WriterConnection openForWriting(Migrations migrations) throws SQLException, IOException {
    Path file = path.resolveSibling(path.getFileName() + SUFFIX);
    boolean isNew = !StoredFiles.exists(file) || Files.size(file) == 0;
    H2FileRecovery.beforeOpening(file);
    // H2 already commits while it opens the file. These commits must not overwrite the state that
    // the file had at its last sync, because the recovery from a power loss may have to return to
    // that state. Normally the WriterConnection protects that state, but it does not exist yet. So
    // make the H2Channel sync the file before it overwrites anything.
    Connection connection =
        ScopedValue.where(H2Channel.SYNC_BEFORE_OVERWRITING, true).call(this::connect);
    try {
      connection.setAutoCommit(false);
      WriterConnection writer = new WriterConnection(connection);
      if (!isNew) {
        writer.sync();
      }
      migrations.apply(connection);
      connection.commit();
      if (isNew) {
        // Make the new, empty file durable before the node can vote in a Raft election. Otherwise a
        // power loss could leave the node with a stored vote but no H2 file, which looks as if the
        // node had lost its data.
        writer.sync();
        DurableFiles.syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      }
      return writer;
    } catch (SQLException | RuntimeException e) {
      // Without this shutdown, H2 would keep the database open in this JVM. The next connection to
      // the same path would use this database, even if the file had been quarantined since.
      try (connection;
          Statement statement = connection.createStatement()) {
        statement.execute("SHUTDOWN IMMEDIATELY");
      } catch (SQLException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }

  /**
   * Marks the file as cleanly closed in its header. Call this method after the file was synced and
   * closed.
   */
  void markAsClosed() throws IOException {
    H2FileRecovery.afterClosing(path.resolveSibling(path.getFileName() + SUFFIX));
  }

  /** Opens a new connection to the file. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(url(), USER, PASSWORD);
  }

  /** Returns an exception whose message names the failed operation, the file and the cause. */
  StorageException exception(String operation, Exception cause, boolean damage) {
    String message = operation + " " + name() + ": " + firstLine(cause);
    // Unwrap an ExecutionException, because it only repeats the message of its cause.
    Throwable reason =
        cause instanceof ExecutionException ? Objects.requireNonNull(cause.getCause()) : cause;
    return damage
        ? new DamagedFileException(message, reason)
        : new StorageException(message, reason);
  }

  private static String firstLine(Exception e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return String.valueOf(cause.getMessage()).lines().findFirst().orElse(cause.toString());
  }
}
