package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import toystore.db.log.LogPosition;

/**
 * Reads and writes the table {@code log_position} of an H2 file. This table records the position of
 * the last Raft log entry whose changes the file contains.
 */
public final class LogPositionTable {
  private static final int APPLIED_ID = 0;
  private static final int INSTALLED_ID = 1;

  private LogPositionTable() {}

  /** Returns the position of the last Raft log entry whose changes the file contains. */
  public static LogPosition readApplied(Connection connection) throws SQLException {
    return read(connection, APPLIED_ID);
  }

  /**
   * Returns the Raft log position of the last state that this node has fetched from another
   * replica. Up to this position, the file may legitimately contain changes whose entries are
   * missing from the node's own Raft log.
   */
  public static LogPosition readInstalled(Connection connection) throws SQLException {
    return read(connection, INSTALLED_ID);
  }

  static void writeApplied(Connection connection, LogPosition position) throws SQLException {
    write(connection, APPLIED_ID, position);
  }

  static void writeInstalled(Connection connection, LogPosition position) throws SQLException {
    write(connection, INSTALLED_ID, position);
  }

  private static LogPosition read(Connection connection, int id) throws SQLException {
    return Sql.query(
        connection,
        "SELECT term, index FROM log_position WHERE id = ?",
        rows -> rows.next() ? new LogPosition(rows.getLong(1), rows.getLong(2)) : LogPosition.NONE,
        id);
  }

  private static void write(Connection connection, int id, LogPosition position)
      throws SQLException {
    String merge = "MERGE INTO log_position KEY(id) VALUES (?, ?, ?)";
    Sql.update(connection, merge, id, position.term(), position.index());
  }
}
