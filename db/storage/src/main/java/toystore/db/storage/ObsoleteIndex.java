package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.h2.engine.SessionLocal;
import org.h2.index.Index;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.db.MVSecondaryIndex;
import org.h2.table.Table;

/**
 * Drops H2 indexes with a bounded amount of heap. H2 keeps an object in memory for each page that a
 * commit frees, so dropping a large index at once could exhaust the heap. This class therefore
 * first removes most of the index's entries, in several commits.
 *
 * <p>If this work is interrupted, the file contains an incomplete index, which no query may use. So
 * the file's schema version must be raised first. Older releases of the store, which still use the
 * index, then refuse to open the file.
 */
public final class ObsoleteIndex {
  private static final long MAX_DROPPED_KEYS = 2_000_000;
  private static final int KEYS_PER_STEP = 100_000;

  private ObsoleteIndex() {}

  /**
   * Drops all secondary indexes of a table. Only the index in which H2 stores the rows themselves
   * remains. Does nothing if the table does not exist. Nobody else may use the table meanwhile.
   *
   * @param table the name of the table, in upper case
   */
  public static void dropAll(Database database, String table) {
    dropAll(database, table, MAX_DROPPED_KEYS);
  }

  static void dropAll(Database database, String table, long maxDroppedKeys) {
    boolean more = true;
    while (more) {
      more = database.write(transaction -> step(transaction, table, maxDroppedKeys)).join();
    }
  }

  /**
   * Shortens or drops one secondary index of the table. Returns false if no such index was left.
   */
  static boolean step(Connection transaction, String name, long maxDroppedKeys)
      throws SQLException {
    SessionLocal session = (SessionLocal) transaction.unwrap(JdbcConnection.class).getSession();
    Table table = session.getDatabase().getMainSchema().findTableOrView(session, name);
    if (table == null) {
      return false;
    }
    for (Index index : table.getIndexes()) {
      if (index instanceof MVSecondaryIndex secondary) {
        if (secondary.getMVMap().sizeAsLong() > maxDroppedKeys) {
          shorten(secondary.getMVMap(), maxDroppedKeys);
          WriterConnection.store(transaction).commit();
        } else {
          try (Statement statement = transaction.createStatement()) {
            statement.execute(
                index.getIndexType().isPrimaryKey()
                    ? "ALTER TABLE " + name + " DROP PRIMARY KEY"
                    : "DROP INDEX " + index.getName());
          }
        }
        return true;
      }
    }
    return false;
  }

  /**
   * Removes up to {@link #KEYS_PER_STEP} entries from an index, but keeps at least {@code left}
   * entries. The index must not become empty, because H2 rebuilds an empty index when it opens the
   * file.
   */
  private static <K> void shorten(MVMap<K, ?> keys, long left) {
    for (int i = 0; i < KEYS_PER_STEP && keys.sizeAsLong() > left; i++) {
      keys.remove(keys.firstKey());
    }
  }
}
