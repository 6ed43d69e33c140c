package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.tx.Transaction;
import org.h2.mvstore.tx.TransactionStore;
import org.h2.value.VersionedValue;

/**
 * Ends a commit that a crash has interrupted.
 *
 * <p>H2 writes a chunk whenever it has 9 to 19 MB of unsaved pages, also in the middle of a
 * transaction. The transaction's <i>undo log</i> has the old rows until the commit is complete. The
 * commit first appends a mark to this log, and then makes the new rows visible page by page. After
 * a crash, H2 rolls back a transaction without the mark. It leaves one with the mark as it is: some
 * of its rows are visible, and a change of any other one never ends.
 *
 * <p>This class removes the mark, so that H2 rolls the transaction back. The Raft log still has its
 * entries. Finishing the commit would be wrong if release 2.0.0 has opened the file since the
 * crash, because its catalog has then deleted the visible rows that are later than the position.
 */
public final class InterruptedCommit {
  private static final String UNDO_LOG = TransactionStore.UNDO_LOG_NAME_PREFIX + ".";

  /** The name of an empty map, which a file has from a rollback until {@link #forget}. */
  private static final String UNDONE = "toystore.undone";

  /** An invisible row has the id of its transaction above this many bits of its operation id. */
  private static final int LOG_ID_BITS = 40;

  private InterruptedCommit() {}

  /**
   * Changes the undo logs in memory, before H2 opens the file as a database.
   *
   * @return whether the caller must commit the store
   */
  static boolean end(MVStore store) {
    if (store.getMapNames().stream().noneMatch(n -> n.startsWith(UNDO_LOG) && store.hasData(n))) {
      return false;
    }
    boolean changed = false;
    for (Transaction transaction : new TransactionStore(store).getOpenTransactions()) {
      if (transaction.getStatus() == Transaction.STATUS_COMMITTED) {
        MVMap<Long, ?> undoLog = store.openMap(UNDO_LOG + transaction.getId());
        if (hasInvisibleRow(store, transaction)) {
          undoLog.remove(undoLog.lastKey());
          store.openMap(UNDONE);
        } else {
          // The commit is whole, so release 2.0.0 may have built on it.
          undoLog.clear();
        }
        changed = true;
      }
    }
    return changed;
  }

  /** No later transaction can have changed such a row. */
  private static boolean hasInvisibleRow(MVStore store, Transaction transaction) {
    for (Iterator<TransactionStore.Change> all = transaction.getChanges(0); all.hasNext(); ) {
      TransactionStore.Change change = all.next();
      MVMap<Object, VersionedValue<?>> rows = store.openMap(change.mapName);
      VersionedValue<?> row = rows.get(change.key);
      if (row != null && row.getOperationId() >>> LOG_ID_BITS == transaction.getId()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an opening has rolled back an interrupted commit. Release 2.0.0 may have seen some of
   * its rows before, so the table {@code verified} can count rows that the file does not have.
   */
  public static boolean wasUndone(Connection connection) throws SQLException {
    return WriterConnection.store(connection).hasMap(UNDONE);
  }

  /** Makes {@link #wasUndone} false. Only the writer thread may call this method. */
  public static boolean forget(Connection transaction) throws SQLException {
    WriterConnection.store(transaction).removeMap(UNDONE);
    return true;
  }
}
