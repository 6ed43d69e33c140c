package toystore.catalog.state;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.BulkInsert;

/** The SQL of the holds that were settled or released. */
final class EndedHoldTable {
  private static final String COLUMNS = "hold_id, settled, log_index";
  private static final String FROM_TABLE = COLUMNS + " FROM ended_holds";
  private static final BulkInsert<EndedHold> INSERT =
      new BulkInsert<>("ended_holds", COLUMNS, EndedHoldTable::bind);

  private EndedHoldTable() {}

  /**
   * Writes holds that have ended. The table might already contain some of them, because an
   * interrupted install has written them, or because the log has applied their entries during an
   * install. A hold cannot be in the table yet if its log index is higher than the highest log
   * index in the table. Such a hold is inserted without a lookup, because a lookup costs as much as
   * the insert.
   */
  static void write(Connection transaction, List<EndedHold> ended) throws SQLException {
    long lastPresent = lastLogIndex(transaction);
    List<EndedHold> absent = new ArrayList<>(ended.size());
    try (PreparedStatement merge =
        transaction.prepareStatement("MERGE INTO ended_holds KEY(hold_id) VALUES (?, ?, ?)")) {
      for (EndedHold hold : ended) {
        if (hold.logIndex() > lastPresent) {
          absent.add(hold);
        } else {
          bind(merge, 1, hold);
          merge.addBatch();
        }
      }
      merge.executeBatch();
    }
    INSERT.write(transaction, absent);
  }

  private static void bind(PreparedStatement statement, int first, EndedHold hold)
      throws SQLException {
    statement.setObject(first, hold.holdId());
    statement.setBoolean(first + 1, hold.settled());
    statement.setLong(first + 2, hold.logIndex());
  }

  /** The index of the last entry that ended a hold in the table, or -1 if the table is empty. */
  private static long lastLogIndex(Connection connection) throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement("SELECT COALESCE(MAX(log_index), -1) FROM ended_holds");
        ResultSet rows = select.executeQuery()) {
      rows.next();
      return rows.getLong(1);
    }
  }

  /** The ended hold with this id, or null. */
  static @Nullable EndedHold find(Connection connection, UUID holdId) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT " + FROM_TABLE + " WHERE hold_id = ?")) {
      select.setObject(1, holdId);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next() ? read(rows) : null;
      }
    }
  }

  /**
   * The first {@code limit} holds after a key, in the order of their keys.
   *
   * @param maxLogIndex holds that were ended by entries after this index are left out
   */
  static List<EndedHold> after(Connection connection, EndedHoldKey key, long maxLogIndex, int limit)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT "
                + FROM_TABLE
                + " WHERE log_index BETWEEN ? AND ? AND (log_index > ? OR hold_id > ?)"
                + " ORDER BY log_index, hold_id LIMIT ?")) {
      select.setLong(1, key.logIndex());
      select.setLong(2, maxLogIndex);
      select.setLong(3, key.logIndex());
      select.setObject(4, key.holdId());
      select.setInt(5, limit);
      List<EndedHold> found = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          found.add(read(rows));
        }
      }
      return found;
    }
  }

  private static EndedHold read(ResultSet rows) throws SQLException {
    return new EndedHold(rows.getObject(1, UUID.class), rows.getBoolean(2), rows.getLong(3));
  }

  /**
   * Deletes the rows of holds that were ended by entries after an index. An interrupted install can
   * leave such rows.
   */
  static int deleteAfter(Connection transaction, long logIndex) throws SQLException {
    try (PreparedStatement delete =
        transaction.prepareStatement("DELETE FROM ended_holds WHERE log_index > ?")) {
      delete.setLong(1, logIndex);
      return delete.executeUpdate();
    }
  }
}
