package toystore.catalog.hold;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.replica.RecordTable;

/**
 * The SQL for the table of ended holds. A hold ends when it is settled (sold or reserved) or
 * released.
 *
 * <p>An <em>install</em> is the transfer of another replica's state to a replica that has fallen
 * too far behind. An install writes to this table page by page. So the table can contain holds that
 * were ended by Raft log entries that this replica has not applied yet.
 */
public final class EndedHoldTable {
  private static final RecordTable<EndedHold> TABLE =
      new RecordTable<>("ended_holds", EndedHold.class);

  private EndedHoldTable() {}

  /**
   * Writes holds that have ended. The table might already contain some of them, in two cases: an
   * interrupted install has written them, or this replica has received them both from a running
   * install and from the Raft log. So a hold is normally written with a MERGE.
   *
   * <p>A hold whose log index is higher than all those in the table cannot be in the table yet. It
   * is written with a plain INSERT, because the lookup of a MERGE would double the cost.
   */
  public static void write(Connection transaction, List<EndedHold> ended) throws SQLException {
    long lastPresent = lastLogIndex(transaction);
    TABLE.merge(
        transaction, ended.stream().filter(hold -> hold.logIndex() <= lastPresent).toList());
    TABLE.insert(
        transaction, ended.stream().filter(hold -> hold.logIndex() > lastPresent).toList());
  }

  /** The index of the last entry that ended a hold in the table, or -1 if the table is empty. */
  private static long lastLogIndex(Connection connection) throws SQLException {
    return Database.queryNumber(connection, "SELECT COALESCE(MAX(log_index), -1) FROM ended_holds");
  }

  /** The ended hold with this id, or null. */
  static @Nullable EndedHold find(Connection connection, UUID holdId) throws SQLException {
    return TABLE.find(connection, "WHERE hold_id = ?", holdId);
  }

  /**
   * The first {@code limit} holds after a key, in the order of their keys.
   *
   * @param maxLogIndex holds that were ended by entries after this index are left out
   */
  public static List<EndedHold> after(
      Connection connection, EndedHoldKey key, long maxLogIndex, int limit) throws SQLException {
    return TABLE.select(
        connection,
        "WHERE log_index BETWEEN ? AND ? AND (log_index > ? OR hold_id > ?)"
            + " ORDER BY log_index, hold_id LIMIT ?",
        key.logIndex(),
        maxLogIndex,
        key.logIndex(),
        key.holdId(),
        limit);
  }

  /**
   * Deletes the rows of holds that were ended by entries after a log index. An interrupted install
   * can leave such rows.
   */
  static int deleteAfter(Connection transaction, long logIndex) throws SQLException {
    return Sql.update(transaction, "DELETE FROM ended_holds WHERE log_index > ?", logIndex);
  }
}
