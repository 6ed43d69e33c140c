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
 * Drops an index of H2 within a bounded heap. H2 keeps an object for each page that one commit
 * frees, so a large index is first shortened in steps. An interruption leaves an incomplete index.
 * Therefore the file's schema version must already keep out every program that uses it.
 */
public final class ObsoleteIndex {
  private static final long MAX_DROPPED_KEYS = 2_000_000;
  private static final int KEYS_PER_STEP = 100_000;

  private ObsoleteIndex() {}

  /**
   * Drops the indexes of a table, except for the one that contains its rows. Does nothing if the
   * table does not exist. Nobody else may use the table meanwhile.
   *
   * @param table the name in upper case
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

  /** Returns false if nothing was left to do. */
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

  /** Leaves some keys, because H2 builds an empty index again when it opens the file. */
  private static <K> void shorten(MVMap<K, ?> keys, long left) {
    for (int i = 0; i < KEYS_PER_STEP && keys.sizeAsLong() > left; i++) {
      keys.remove(keys.firstKey());
    }
  }
}
