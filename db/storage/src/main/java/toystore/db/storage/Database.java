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
 * <p>A crash leaves either all of a commit in the file or nothing of it. H2 does not guarantee this
 * by default, because it writes one table after another while transactions run. Therefore this
 * class sets {@code WRITE_DELAY=0}, and runs every COMMIT, CHECKPOINT and compaction on the writer
 * thread. H2 then writes a consistent state of all tables at once (see {@code TornCommitTest}). H2
 * can still write in the middle of a large transaction. After a crash, the next opening rolls that
 * transaction back (see {@link InterruptedCommit}).
 *
 * <p>Every exception in a transaction is fatal. The database then calls {@code onFatal} once, and
 * this callback must halt the process. A restarted replica is correct, but a replica that continues
 * after a failed write may be wrong.
 *
 * <p>Note these properties of H2:
 *
 * <ul>
 *   <li>H2 syncs the file only for {@code CHECKPOINT SYNC} and when it truncates the file.
 *   <li>H2's file lock does not prevent the same JVM from opening the file a second time.
 *   <li>A statement that runs during a shutdown fails as if the file were damaged. So the errors of
 *       readers do not count as damage while the database is closing.
 * </ul>
 *
 * <p>{@link #close} takes a bounded time, because it only runs a checkpoint and {@code SHUTDOWN
 * IMMEDIATELY}.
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
   * The sizes of the page cache and of the connection pool of one database.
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
   * Copies the file of a database that no process is writing. Also copies its list of {@link
   * UnsyncedWrites}, which the recovery from a crash needs. Pass both paths without the suffix
   * {@code .mv.db}.
   *
   * @throws IOException if the copying fails, or if a process has written the database during the
   *     copying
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

  /**
   * Returns whether another program, such as H2's shell, had written the file between its last use
   * by a node and this opening.
   */
  public boolean wasChangedElsewhere() {
    return changedElsewhere;
  }

  /** Lets the read pool report its metrics. Call it at most once. */
  public void measureReaders(MetricsTrackerFactory metrics) {
    readers.measure(metrics);
  }

  /**
   * Registers and runs the transaction with which {@link RowChecksums} finds the tables of the file
   * and starts to maintain their checksums. {@link #watchNewTables} runs this transaction again.
   */
  void watchTablesWith(DatabaseWork<Boolean> work) {
    watchTables = work;
    watchNewTables();
  }

  /**
   * Starts to maintain {@link RowChecksums} for tables that were created after the file was opened.
   * Call this method after {@link Migrations#applyDeferred}.
   */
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
   * Runs a query like {@link #read}, but on a connection outside the pool. This connection is
   * reserved for the thread that applies Raft log entries, and for loading the state when the node
   * starts. Other readers can occupy all connections of the pool. If the thread that applies
   * entries had to wait for a connection of the pool, its read could time out, which would halt the
   * node.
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

  /**
   * Returns the number of committed transactions since the file was opened. Each call of {@link
   * #compact} counts as one transaction.
   */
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
