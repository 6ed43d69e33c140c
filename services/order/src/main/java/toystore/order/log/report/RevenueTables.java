package toystore.order.log.report;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import toystore.protocol.codec.CborReader;
import toystore.protocol.journal.JournalRecord;

/**
 * Reads what a report needs of the written orders and records, several times as fast as whole rows.
 * Each method returns the first number that it has not read, because H2 lacks that row or it is
 * damaged.
 */
final class RevenueTables {
  /** The texts of a cancellation have limits that keep its record well below this length. */
  private static final int MAX_CANCELLATION_BYTES = 8 << 10;

  private RevenueTables() {}

  static long orders(Connection connection, long from, long end, UnitCounter each)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT number, placed_at_ms, name, unit_price_cents, quantity FROM orders"
                + " WHERE number >= ? AND number < ? ORDER BY number")) {
      select.setLong(1, from);
      select.setLong(2, end);
      long next = from;
      try (ResultSet rows = select.executeQuery()) {
        for (; rows.next() && rows.getLong(1) == next; next++) {
          each.count(rows.getLong(2), rows.getString(3), rows.getLong(4), rows.getInt(5), 0);
        }
      }
      return next;
    }
  }

  /** Decodes only the records that are cancellations. */
  static long cancellations(Connection connection, long from, long end, UnitCounter each)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT number, CASE WHEN OCTET_LENGTH(body) <= ? THEN body END FROM journal"
                + " WHERE number >= ? AND number < ? ORDER BY number")) {
      select.setInt(1, MAX_CANCELLATION_BYTES);
      select.setLong(2, from);
      select.setLong(3, end);
      long next = from;
      try (ResultSet rows = select.executeQuery()) {
        for (; rows.next() && rows.getLong(1) == next; next++) {
          byte[] body = rows.getBytes(2);
          if (body != null && JournalRecord.isCancellation(body)) {
            JournalRecord record = CborReader.read(body, 0, JournalRecord::read);
            each.count(record);
          }
        }
      } catch (IOException _) {
        // The journal reports the damage when the caller asks it for this record.
        return next;
      }
      return next;
    }
  }
}
