package toystore.db.storage;

import com.zaxxer.hikari.metrics.MetricsTrackerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.h2.engine.Constants;

/**
 * One H2 file. One platform thread writes the file, and a small pool of connections reads it.
 * Thread-safe.
 *
 * <p>Every COMMIT, CHECKPOINT and compaction runs on the writer thread. By default, H2 writes one
 * table after another while transactions run, so a crash can leave a part of a commit in the file.
 * With {@code WRITE_DELAY=0} and a single writer, H2 writes all tables at the same moment ({@code
 * TornCommitTest}). That moment can be in the middle of a large transaction, which the next opening
 * then rolls back ({@link InterruptedCommit}). So a crash leaves a whole commit or nothing of it.
 *
 * <p>Every exception in a transaction is fatal. The database then calls {@code onFatal} once, and
 * this callback must halt the process. A restarted replica is correct, but a replica that continues
 * after a failed write may be wrong.
 *
 * <p>H2 syncs only for {@code CHECKPOINT SYNC} and when it shortens the file. Its lock does not
 * protect against a second opening in the same JVM. A statement during a shutdown fails as if the
 * file were damaged, so closing ignores the errors of readers.
 *
 * <p>Closing is a checkpoint and {@code SHUTDOWN IMMEDIATELY}, so it is bounded.
 */
public final class Database implements AutoCloseable {
  /** The suffix that H2 appends to the name of a database file. */
  public static final String FILE_SUFFIX = H2File.SUFFIX;

  private static final int TARGET_FILL_PERCENT = 60;

  private final H2File file;
  private final WriterThread writer;
  private final ReadConnectionPool readers;
  private final boolean changedElsewhere;
  private volatile DatabaseWork<Boolean> watchTables = _ -> false;

  private Database(
      H2File file, WriterThread writer, ReadConnectionPool readers, boolean changedElsewhere) {
    this.changedElsewhere = changedElsewhere;
    this.file = file;
    this.writer = writer;
    this.readers = readers;
  }

  /**
   * The sizes of the cache and of the pool of one database.
   *
   * @param cacheKb size of H2's page cache, in KiB
   * @param readConnections maximum number of connections in the read pool
   */
  public record Sizes(int cacheKb, int readConnections) {}

  /**
   * Opens the file, or creates it if it does not exist. Migrates an older file to the newest schema
   * version.
   *
   * @param file the path without the suffix {@code .mv.db}, which H2 appends
   * @param onFatal called once, either when the first write fails or when a read first finds damage
   * @throws DamagedFileException if the file is damaged
   * @throws StorageException if the file is in use, not accessible, or has a newer schema version
   */
  public static Database open(
      Path file, Migrations migrations, Sizes sizes, Consumer<Throwable> onFatal) {
    H2File h2 = H2File.at(file, sizes.cacheKb());
    FirstFailure failure = new FirstFailure(onFatal);
    boolean changedElsewhere = H2Header.showsOtherWriter(Path.of(h2.name()));
    WriterThread writer = WriterThread.open(h2, migrations, failure);
    return new Database(
        h2, writer, new ReadConnectionPool(h2, sizes.readConnections(), failure), changedElsewhere);
  }

  /**
   * Copies a database that no process writes, with the list that its recovery from a crash needs.
   * Both paths lack the suffix.
   *
   * @throws IOException also if a process has written the database during the copy
   */
  public static void copy(Path from, Path to) throws IOException {
    Path source = from.resolveSibling(from.getFileName() + FILE_SUFFIX);
    Path target = to.resolveSibling(to.getFileName() + FILE_SUFFIX);
    FileTime written = Files.getLastModifiedTime(source);
    Files.copy(source, target);
    if (Files.exists(UnsyncedWrites.pathFor(source))) {
      Files.copy(UnsyncedWrites.pathFor(source), UnsyncedWrites.pathFor(target));
    }
    if (!written.equals(Files.getLastModifiedTime(source))) {
      throw new IOException("a process is writing " + source + "; try again");
    }
  }

  /** Whether the failure of a statement shows that the file itself is damaged. */
  public static boolean isDamage(Throwable failure) {
    return DamageClassifier.isDamage(failure);
  }

  /** Whether a failure during the opening of a file shows that the file itself is damaged. */
  public static boolean isDamageAtOpening(Throwable failure) {
    return DamageClassifier.isDamageAtOpening(failure);
  }

  /** The path of the file, without the suffix that H2 appends. */
  public Path file() {
    return file.path();
  }

  /** Whether a program such as H2's shell has written the file since a node last did. */
  public boolean wasChangedElsewhere() {
    return changedElsewhere;
  }

  /** Lets the read pool report its metrics. Call it at most once. */
  public void measureReaders(MetricsTrackerFactory metrics) {
    readers.measure(metrics);
  }

  /** Runs this work now, and for each call of {@link #watchNewTables}. */
  void watchTablesWith(DatabaseWork<Boolean> work) {
    watchTables = work;
    watchNewTables();
  }

  /** Gives {@link RowChecksums} to the tables that a deferred script has created. */
  public void watchNewTables() {
    var _ = write(watchTables).join();
  }

  /** The thread that runs every transaction. */
  WriterThread writer() {
    return writer;
  }

  /**
   * Runs one transaction on the writer thread. The future completes after the commit. If the
   * transaction fails, the future fails too, and the database accepts no more transactions.
   */
  public <T> CompletableFuture<T> write(DatabaseWork<T> transaction) {
    return writer.submit(transaction);
  }

  /**
   * Runs a read-only query on a connection of the pool. Each statement sees the rows that were
   * committed when the statement began.
   *
   * @throws DamagedFileException if the file is damaged
   * @throws StorageException if the query fails
   */
  public <T> T read(DatabaseWork<T> query) {
    return readers.read(query);
  }

  /**
   * Like {@link #read}, but on a reserved connection. This connection is reserved for the thread
   * that applies log entries, and for loading the state when the node starts. Other readers can
   * occupy all connections of the pool. If the thread that applies log entries had to wait for a
   * connection of the pool, its read could time out, which would halt the node.
   */
  public <T> T readForLog(DatabaseWork<T> query) {
    return readers.readReserved(query);
  }

  /** Like {@link #read}, but all statements of the query see the same state of the file. */
  public <T> T readSnapshot(DatabaseWork<T> query) {
    return read(connection -> {
      connection.setAutoCommit(false);
      // With REPEATABLE_READ, H2 would take the snapshot of each table only when the query
      // first uses the table. The query could then see two tables in states from different
      // times.
      connection.setTransactionIsolation(Constants.TRANSACTION_SNAPSHOT);
      try {
        return query.run(connection);
      } finally {
        connection.rollback();
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(true);
      }
    });
  }

  /** Makes all commits so far durable, so that they survive a power failure. */
  public CompletableFuture<Void> checkpoint() {
    return writer.sync();
  }

  /**
   * Frees the space of obsolete data in the file, by rewriting about {@code maxBytes} bytes. With
   * {@code WRITE_DELAY=0}, H2 never frees this space by itself. The future returns whether anything
   * was rewritten.
   */
  public CompletableFuture<Boolean> compact(int maxBytes) {
    return write(
        connection -> WriterConnection.store(connection).compact(TARGET_FILL_PERCENT, maxBytes));
  }

  /** The number of transactions since the file was opened. A call of {@link #compact} is one. */
  public long commits() {
    return writer.commits();
  }

  /** Runs a query whose result is a single number, and returns this number. */
  public static long queryNumber(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      if (!rows.next()) {
        throw new SQLException("the result has no row: " + sql);
      }
      return rows.getLong(1);
    }
  }

  /**
   * Waits up to 2 s for running queries, and then up to 20 s for the writer thread. The writer
   * thread runs the queued transactions, syncs the file and closes it. If the writer thread needs
   * more than 20 s, the file stays open, and the next start recovers it as after a crash.
   */
  @Override
  public void close() {
    readers.close();
    writer.close();
  }
}
