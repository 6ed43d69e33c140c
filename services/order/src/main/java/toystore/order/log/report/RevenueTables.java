package toystore.order.log.report;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborReader;
import toystore.internal.stored.journal.JournalRecord;

/**
 * Reads orders and journal records from H2 for revenue reports. It reads only the data that a
 * report needs, which is several times as fast as reading whole rows.
 *
 * <p>The methods {@link #orders} and {@link #cancellations} pass the rows in {@code [from, end)} to
 * a counter, and return the number of the first row that they have not counted. That number is less
 * than {@code end} if the row is damaged or is not in H2.
 */
final class RevenueTables {
  /**
   * An upper bound on the encoded size of a cancellation record, so that longer records can be
   * skipped unread. The limits on a cancellation's texts, pools and units keep it well below this
   * size.
   */
  private static final int MAX_CANCELLATION_BYTES = 64 << 10;

  private RevenueTables() {}

  /** Counts the current row of a result set. It returns false if the row is damaged. */
  private interface RowReader {
    boolean count(ResultSet row) throws SQLException;
  }

  static long orders(Connection connection, long from, long end, UnitCounter each)
      throws SQLException {
    return read(
        connection,
        "placed_at_ms, name, unit_price_cents, quantity FROM orders",
        from,
        end,
        row -> {
          each.count(row.getLong(2), row.getString(3), row.getLong(4), row.getInt(5), 0);
          return true;
        });
  }

  /**
   * Counts the cancellations among the journal records. Other records are skipped without being
   * decoded.
   */
  static long cancellations(Connection connection, long from, long end, UnitCounter each)
      throws SQLException {
    return read(
        connection,
        "CASE WHEN OCTET_LENGTH(body) <= " + MAX_CANCELLATION_BYTES + " THEN body END FROM journal",
        from,
        end,
        row -> countCancellation(row.getBytes(2), each));
  }

  private static boolean countCancellation(byte @Nullable [] body, UnitCounter each) {
    try {
      if (body != null && JournalRecord.isCancellation(body)) {
        each.count(CborReader.read(body, 0, JournalRecord::read));
      }
      return true;
    } catch (IOException _) {
      // Stop at this record. The caller then reads it through the journal, which reports the
      // damage.
      return false;
    }
  }

  private static long read(
      Connection connection, String columns, long from, long end, RowReader reader)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT number, " + columns + " WHERE number >= ? AND number < ? ORDER BY number")) {
      select.setLong(1, from);
      select.setLong(2, end);
      long next = from;
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next() && rows.getLong(1) == next && reader.count(rows)) {
          next++;
        }
      }
      return next;
    }
  }
}
