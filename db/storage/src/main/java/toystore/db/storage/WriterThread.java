package toystore.db.storage;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The only thread that writes an H2 file. This platform thread runs every COMMIT, CHECKPOINT and
 * compaction of the file.
 *
 * <p>No code interrupts this thread. The first exception in a transaction is fatal: this class
 * reports the exception once, and executes no later transaction.
 */
final class WriterThread {
  private static final long CLOSE_SECONDS = 20;

  private final H2File file;
  private final ScheduledThreadPoolExecutor executor;
  private final WriterConnection connection;
  private final FirstFailure failure;

  /**
   * Whether this thread rejects all further transactions. Only the writer thread uses this field.
   */
  private boolean closed;

  /**
   * The checksum trackers of all watched tables, whose pending changes are written before each
   * commit. Only the writer thread uses this field.
   */
  private final List<RowChanges> watched = new ArrayList<>();

  private final AtomicLong commits = new AtomicLong();

  private WriterThread(
      H2File file,
      ScheduledThreadPoolExecutor executor,
      WriterConnection connection,
      FirstFailure failure) {
    this.file = file;
    this.executor = executor;
    this.connection = connection;
    this.failure = failure;
  }

  /**
   * Starts the thread. The new thread then opens the file and migrates its schema.
   *
   * @throws DamagedFileException if the file is damaged
   * @throws StorageException if the file cannot be opened for another reason
   */
  static WriterThread open(H2File file, Migrations migrations, FirstFailure failure) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("h2-writer-" + file.path().getFileName()).factory());
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    try {
      WriterConnection connection = executor.submit(() -> file.openForWriting(migrations)).get();
      return new WriterThread(file, executor, connection, failure);
    } catch (ExecutionException e) {
      executor.shutdown();
      throw file.exception("cannot open", e, DamageClassifier.isDamageAtOpening(e));
    } catch (InterruptedException e) {
      executor.shutdown();
      Thread.currentThread().interrupt();
      throw new StorageException("interrupted while opening " + file.path(), e);
    }
  }

  /**
   * Queues one transaction. The future completes after the commit, or fails if the transaction
   * fails.
   */
  <T> CompletableFuture<T> submit(DatabaseWork<T> transaction) {
    CompletableFuture<T> done = new CompletableFuture<>();
    executor.execute(() -> run(transaction, done));
    return done;
  }

  /**
   * Runs a task on the writer thread after a delay. The task must use {@link #run} for each write.
   */
  void schedule(long delay, TimeUnit unit, Runnable task) {
    executor.schedule(task, delay, unit);
  }

  /**
   * Runs one transaction. Only the writer thread may call this method. After {@link #close}, every
   * transaction fails, but this failure is not fatal, because the Raft log still contains the
   * changes.
   */
  <T> void run(DatabaseWork<T> transaction, CompletableFuture<T> done) {
    if (closed) {
      done.completeExceptionally(new StorageException(file.name() + " is closed"));
      return;
    }
    if (failure.isReported()) {
      done.completeExceptionally(
          new StorageException("an earlier access to " + file.name() + " has failed"));
      return;
    }
    T result;
    try {
      connection.syncIfDue();
      result = transaction.run(connection.jdbc());
      for (RowChanges table : watched) {
        table.write(connection.jdbc());
      }
      connection.jdbc().commit();
    } catch (SQLException | RuntimeException | Error e) {
      try {
        connection.jdbc().rollback();
      } catch (SQLException rollback) {
        e.addSuppressed(rollback);
      }
      try {
        failure.report(e);
      } finally {
        done.completeExceptionally(e);
      }
      return;
    }
    commits.incrementAndGet();
    done.complete(result);
  }

  /**
   * Makes every transaction write the changed row checksums of this table before it commits. Only
   * the writer thread may call this method.
   */
  void watch(RowChanges table) {
    watched.add(table);
  }

  long commits() {
    return commits.get();
  }

  /** Queues a sync of the file, which makes all earlier transactions durable. */
  CompletableFuture<Void> sync() {
    return submit(
            transaction -> {
              connection.sync();
              return true;
            })
        .thenAccept(nothing -> {});
  }

  /**
   * Runs the transactions that are already queued, syncs the file and closes it. Waits at most 20
   * s. If the thread needs more time, the file stays open, and the next start recovers it as after
   * a crash.
   */
  void close() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.execute(() -> {
      try {
        closeFile();
        done.complete(null);
      } catch (SQLException | IOException | RuntimeException | Error e) {
        done.completeExceptionally(e);
      }
    });
    executor.shutdown();
    try {
      done.get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      System.getLogger(WriterThread.class.getName())
          .log(
              System.Logger.Level.WARNING,
              file.name() + " was not closed cleanly; the next start recovers it as after a crash",
              e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeFile() throws SQLException, IOException {
    closed = true;
    boolean synced = false;
    try (Connection jdbc = connection.jdbc();
        Statement statement = jdbc.createStatement()) {
      try {
        if (!failure.isReported()) {
          connection.sync();
          synced = true;
        }
      } finally {
        // Without this statement, H2 would keep the database open in this JVM. The next connection
        // to the same path would reuse the open database instead of opening the file again.
        statement.execute("SHUTDOWN IMMEDIATELY");
      }
    }
    if (synced) {
      file.markAsClosed();
    }
  }
}
