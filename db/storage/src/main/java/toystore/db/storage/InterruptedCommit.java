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
 * Rolls back an H2 transaction whose commit was interrupted by a crash.
 *
 * <p>H2 writes to its file whenever it has 9 to 19 MB of unsaved pages, even in the middle of a
 * transaction. The transaction's <i>undo log</i> keeps the old rows until the commit is complete. A
 * commit first appends a commit mark to the undo log, and then makes the new rows visible page by
 * page.
 *
 * <p>After a crash, H2 rolls back a transaction that has no commit mark. But H2 neither finishes
 * nor rolls back a transaction that has the mark. Some of its rows are then visible, and any
 * attempt to change one of its invisible rows hangs for ever.
 *
 * <p>This class removes the mark, so that H2 rolls the transaction back. Nothing is lost, because
 * the Raft log still has the entries that the transaction wrote.
 *
 * <p>This class does not finish the commit instead, because the store's older release 2.0.0 may
 * have opened the file since the crash. A catalog replica of that release deletes visible rows that
 * are newer than the Raft log position stored in the file. These can include rows of the
 * interrupted commit, so the finished commit would lack them.
 */
public final class InterruptedCommit {
  private static final String UNDO_LOG = TransactionStore.UNDO_LOG_NAME_PREFIX + ".";

  /**
   * The name of an empty H2 map that serves as a flag. This class creates the map when it rolls
   * back a commit, and {@link #forget} removes it.
   */
  private static final String UNDONE = "toystore.undone";

  /**
   * The number of low bits of an H2 operation id that do not belong to the transaction id. H2 marks
   * each changed row with an operation id until a commit makes the row visible. Shifting the
   * operation id right by this many bits yields the id of the transaction that changed the row.
   */
  private static final int LOG_ID_BITS = 40;

  private InterruptedCommit() {}

  /**
   * Removes the commit mark of each interrupted commit, or clears its undo log if all its rows are
   * already visible. Makes these changes only in memory. Call this method before H2 opens the file
   * as a database.
   *
   * @return whether anything has changed, in which case the caller must commit {@code store}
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
          // All rows of the commit are visible, so keep the commit. Rolling it back would be
          // unsafe: the store's release 2.0.0 may have opened the file since the crash, and written
          // changes that depend on these rows.
          undoLog.clear();
        }
        changed = true;
      }
    }
    return changed;
  }

  /**
   * Returns whether the transaction has changed a row that its commit has not yet made visible.
   * Such a row still carries the transaction's id, because no later transaction can have changed
   * it.
   */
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
   * Returns whether this class has rolled back an interrupted commit in the file since the last
   * call of {@link #forget}.
   *
   * <p>If so, an order replica must not trust its table {@code verified}, which records how many
   * orders it has checked for damage. The store's release 2.0.0 may have counted orders of the
   * interrupted commit as checked. This class has since removed these orders, so the next check
   * would report them as missing.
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
