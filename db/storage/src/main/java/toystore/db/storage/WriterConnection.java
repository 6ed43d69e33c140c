package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;

/**
 * The connection that writes an H2 file. After a power loss, the file may have to be opened in the
 * state of its last sync. So this class prevents H2 from overwriting any data of that state before
 * the next sync.
 *
 * <p>By default, H2 may reuse the space of data 45 s after a later commit has replaced them, even
 * if that commit is not synced. But H2 never overwrites a version of its {@link MVStore} that is
 * registered as in use. So this class keeps the version of the last sync registered.
 *
 * <p>Only the writer thread may use an object of this class.
 */
final class WriterConnection {
  /**
   * The longest time between two syncs while transactions are running. Regular syncs are needed
   * because H2 cannot free the space of replaced data before the next sync.
   */
  private static final long SYNC_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Connection connection;
  private final MVStore store;
  private MVStore.TxCounter syncedVersion;
  private long lastSyncNanos;

  /**
   * Wraps a JDBC connection. The protection of the last synced state begins with the first call of
   * {@link #sync}.
   */
  WriterConnection(Connection connection) throws SQLException {
    this.connection = connection;
    this.store = store(connection);
    this.syncedVersion = store.registerVersionUsage();
    this.lastSyncNanos = System.nanoTime();
  }

  Connection jdbc() {
    return connection;
  }

  /** Makes all commits durable. */
  void sync() throws SQLException {
    store.commit();
    // Register the version before the sync, so that the registered version is certainly durable
    // after the sync.
    MVStore.TxCounter newest = store.registerVersionUsage();
    try (Statement statement = connection.createStatement()) {
      statement.execute("CHECKPOINT SYNC");
    }
    store.deregisterVersionUsage(syncedVersion);
    syncedVersion = newest;
    lastSyncNanos = System.nanoTime();
  }

  /** Syncs the file if the last sync was more than 10 s ago. */
  void syncIfDue() throws SQLException {
    if (System.nanoTime() - lastSyncNanos > SYNC_INTERVAL_NANOS) {
      sync();
    }
  }

  /** Returns H2's low-level storage layer for the file to which the connection belongs. */
  static MVStore store(Connection connection) throws SQLException {
    SessionLocal session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
    return session.getDatabase().getStore().getMvStore();
  }
}
