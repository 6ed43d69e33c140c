package toystore.db.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connections that read an H2 file. There is a pool for all readers, and one connection that is
 * reserved for the thread that applies log entries. Each connection is opened when it is first
 * used, so that the start of a node does not wait for connections. Thread-safe.
 */
final class ReadConnectionPool implements Database.ReaderCounts {
  private static final long CLOSE_SECONDS = 2;

  private final H2File file;
  private final int poolSize;
  private final FirstFailure failure;

  /**
   * A thread that uses a connection of the pool holds the read lock. {@link #close} takes the write
   * lock.
   */
  private final ReentrantReadWriteLock poolUse = new ReentrantReadWriteLock();

  private final Object poolLock = new Object();
  private volatile @Nullable HikariDataSource pool;

  private final Object reservedLock = new Object();
  private @Nullable Connection reserved;

  /** Once this field is true, no connection may be opened, because H2 would open the file again. */
  private volatile boolean closed;

  ReadConnectionPool(H2File file, int poolSize, FirstFailure failure) {
    this.file = file;
    this.poolSize = poolSize;
    this.failure = failure;
  }

  /** Runs a query on a connection of the pool. */
  <T> T read(DatabaseWork<T> query) {
    poolUse.readLock().lock();
    try (Connection connection = pool().getConnection()) {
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

  private HikariDataSource pool() throws SQLException {
    HikariDataSource current = pool;
    if (current != null && !closed) {
      return current;
    }
    synchronized (poolLock) {
      if (closed) {
        throw new SQLException("the database is closed");
      }
      current = pool;
      if (current == null) {
        current = openPool();
        pool = current;
      }
      return current;
    }
  }

  private HikariDataSource openPool() {
    HikariConfig config = new HikariConfig();
    config.setPoolName("h2-read");
    config.setJdbcUrl(file.url());
    config.setUsername(H2File.USER);
    config.setPassword(H2File.PASSWORD);
    config.setReadOnly(true);
    config.setMaximumPoolSize(poolSize);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(5_000);
    // The constructor of the pool must not connect. getConnection() connects, and reports a failure
    // as an SQLException.
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }

  @Override
  public int active() {
    return ifOpen(HikariPoolMXBean::getActiveConnections);
  }

  @Override
  public int max() {
    return poolSize;
  }

  @Override
  public int waiting() {
    return ifOpen(HikariPoolMXBean::getThreadsAwaitingConnection);
  }

  private int ifOpen(ToIntFunction<HikariPoolMXBean> count) {
    HikariDataSource opened = pool;
    HikariPoolMXBean counts = opened == null ? null : opened.getHikariPoolMXBean();
    return counts == null ? 0 : count.applyAsInt(counts);
  }

  /** Waits up to 2 s for queries that run on the pool, and closes all connections. */
  void close() {
    closeReserved();
    boolean locked = awaitPoolReaders();
    try {
      synchronized (poolLock) {
        HikariDataSource opened = pool;
        if (opened != null) {
          opened.close();
        }
      }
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
        // If a connection were never closed, H2 would report that connection in a trace file when a
        // database is next opened at this path.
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
