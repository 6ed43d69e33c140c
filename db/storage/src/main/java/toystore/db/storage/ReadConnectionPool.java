package toystore.db.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.MetricsTrackerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * The connections that read an H2 file. There is a pool for all readers, and one connection that is
 * reserved for the thread that applies Raft log entries. Each connection is opened when it is first
 * used, so that the start of a node does not wait for connections. Thread-safe.
 */
final class ReadConnectionPool {
  private static final long CLOSE_SECONDS = 2;

  private final H2File file;
  private final HikariDataSource pool;
  private final FirstFailure failure;

  /**
   * Lets {@link #close} wait for running queries. A thread holds the read lock while it uses a
   * connection of the pool, and {@code close} takes the write lock.
   */
  private final ReentrantReadWriteLock poolUse = new ReentrantReadWriteLock();

  private final Object reservedLock = new Object();
  private @Nullable Connection reserved;

  /**
   * Whether {@link #close} was called. No connection may be opened afterwards, because a new
   * connection would make H2 open the file again.
   */
  private volatile boolean closed;

  ReadConnectionPool(H2File file, int poolSize, FirstFailure failure) {
    this.file = file;
    this.pool = openPool(file, poolSize);
    this.failure = failure;
  }

  /** Runs a query on a connection of the pool. */
  <T> T read(DatabaseWork<T> query) {
    poolUse.readLock().lock();
    try (Connection connection = connection()) {
      return query.run(connection);
    } catch (SQLException e) {
      throw readFailure(e);
    } finally {
      poolUse.readLock().unlock();
    }
  }

  /** Runs a query on the reserved connection. Only one query runs at a time. */
  <T> T readReserved(DatabaseWork<T> query) {
    synchronized (reservedLock) {
      try {
        Connection connection = reserved;
        if (closed) {
          throw new SQLException("the database is closed");
        }
        if (connection == null) {
          connection = file.connect();
          connection.setReadOnly(true);
          reserved = connection;
        }
        return query.run(connection);
      } catch (SQLException e) {
        throw readFailure(e);
      }
    }
  }

  private StorageException readFailure(SQLException e) {
    // A query that fails while the database is being closed does not show that the file is damaged.
    StorageException exception =
        file.exception("cannot read", e, !closed && DamageClassifier.isDamage(e));
    // Damage is fatal, even if only one query has read the damaged part of the file so far.
    if (exception instanceof DamagedFileException) {
      failure.report(exception);
    }
    return exception;
  }

  private Connection connection() throws SQLException {
    if (closed) {
      throw new SQLException("the database is closed");
    }
    return pool.getConnection();
  }

  private static HikariDataSource openPool(H2File file, int poolSize) {
    HikariConfig config = new HikariConfig();
    config.setPoolName("h2-read");
    config.setJdbcUrl(file.url());
    config.setUsername(H2File.USER);
    config.setPassword(H2File.PASSWORD);
    config.setReadOnly(true);
    config.setMaximumPoolSize(poolSize);
    config.setMinimumIdle(0);
    config.setConnectionTimeout(5_000);
    // The constructor of the pool must not connect. getConnection() connects, and reports a failure
    // as an SQLException.
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }

  void measure(MetricsTrackerFactory metrics) {
    pool.setMetricsTrackerFactory(metrics);
  }

  /** Waits up to 2 s for queries that run on the pool, and closes all connections. */
  void close() {
    closeReserved();
    boolean locked = awaitPoolReaders();
    try {
      pool.close();
    } finally {
      if (locked) {
        poolUse.writeLock().unlock();
      }
    }
  }

  private void closeReserved() {
    synchronized (reservedLock) {
      closed = true;
      Connection connection = reserved;
      reserved = null;
      try {
        // Close the connection explicitly. Otherwise H2 would report it as unclosed in a trace file
        // when a database is next opened at this path.
        if (connection != null) {
          connection.close();
        }
      } catch (SQLException e) {
        System.getLogger(ReadConnectionPool.class.getName())
            .log(System.Logger.Level.WARNING, "cannot close a connection to " + file.name(), e);
      }
    }
  }

  /**
   * Waits up to 2 s until no query runs on the pool. Closing the pool does not wait for connections
   * that are in use. Without this wait, H2 would shut down during a running query. A query that
   * still runs after 2 s fails.
   *
   * @return whether this thread now holds the write lock, which the caller must release
   */
  private boolean awaitPoolReaders() {
    try {
      return poolUse.writeLock().tryLock(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
