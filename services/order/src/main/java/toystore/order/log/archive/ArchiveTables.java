package toystore.order.log.archive;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Sql;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.id.OrderProof;
import toystore.internal.message.ArchivedOrders;
import toystore.replica.RecordTable;

/**
 * The SQL for archived orders. When the store drops a range of archived orders, it replaces each
 * full row by a small {@link ArchivedOrder} row, and adds one row for the whole {@link
 * ArchivedRange}. The tables for these rows exist only after the first orders were archived.
 */
public final class ArchiveTables {
  private static final RecordTable<ArchivedOrder> ORDERS =
      new RecordTable<>("archived_orders", ArchivedOrder.class);
  private static final String SELECT_RANGES =
      "SELECT end_number, first_number, hash, quantities, checksum FROM archived_ranges ";

  private ArchiveTables() {}

  /** Inserts the small rows that replace dropped orders. */
  public static void writeOrders(Connection transaction, List<ArchivedOrder> orders)
      throws SQLException {
    ORDERS.insert(transaction, orders);
  }

  /**
   * Inserts the row for a range, and deletes the full rows of the range's orders. The small rows
   * are inserted separately, by {@link #writeOrders}.
   */
  public static void writeRange(Connection transaction, ArchivedRange range) throws SQLException {
    Sql.update(
        transaction,
        "INSERT INTO archived_ranges VALUES (?, ?, ?, ?, ?)",
        range.end(),
        range.first(),
        range.hash(),
        CborWriter.bytes(out -> out.list(range.quantities())),
        range.checksum());
    Sql.update(
        transaction,
        "DELETE FROM orders WHERE number >= ? AND number < ?",
        range.first(),
        range.end());
  }

  public static @Nullable ArchivedOrder byNumber(Connection connection, long number)
      throws SQLException {
    return ORDERS.find(connection, "WHERE number = ?", number);
  }

  /**
   * Returns up to {@code limit} archived orders in ascending order, beginning with order {@code
   * number}.
   */
  public static List<ArchivedOrder> orders(Connection connection, long number, int limit)
      throws SQLException {
    return ORDERS.select(connection, "WHERE number >= ? ORDER BY number LIMIT ?", number, limit);
  }

  /** Returns those of the given holds to which an archived order refers. Reads all rows. */
  public static Set<UUID> holdsWithOrder(Connection connection, Set<UUID> holds)
      throws SQLException {
    Map<Long, UUID> byDigest = new HashMap<>();
    holds.forEach(hold -> byDigest.put(OrderProof.digestOfHold(hold), hold));
    Object digests = byDigest.keySet().toArray(Long[]::new);
    Set<UUID> withOrder = new HashSet<>();
    for (ArchivedOrder order : ORDERS.select(connection, "WHERE hold_digest = ANY(?)", digests)) {
      withOrder.add(byDigest.get(order.holdDigest()));
    }
    return withOrder;
  }

  /**
   * Returns up to {@code limit} ranges in ascending order, beginning with the range that contains
   * order {@code number}.
   */
  public static List<ArchivedRange> ranges(Connection connection, long number, int limit)
      throws SQLException {
    String sql = SELECT_RANGES + "WHERE end_number > ? ORDER BY end_number LIMIT ?";
    return Sql.list(connection, sql, row -> range(connection, row), number, limit);
  }

  private static ArchivedRange range(Connection connection, ResultSet row) throws SQLException {
    long first = row.getLong(2);
    List<ArchivedOrder> orders =
        ORDERS.select(
            connection, "WHERE number >= ? AND number < ? ORDER BY number", first, row.getLong(1));
    return new ArchivedRange(first, row.getString(3), quantities(row), orders, row.getLong(5));
  }

  /**
   * Returns the totals over all ranges: the number of orders, the last running hash, a combined
   * checksum, and the units of each product.
   */
  public static ArchivedOrders summary(Connection connection) throws SQLException {
    long count = 0;
    String hash = ArchivedOrders.NONE.hash();
    long checksum = 0;
    Map<String, Long> sums = new HashMap<>();
    try (PreparedStatement select =
            connection.prepareStatement(SELECT_RANGES + "ORDER BY end_number");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        count = rows.getLong(1);
        hash = rows.getString(3);
        quantities(rows).forEach(sum -> sums.merge(sum.name(), sum.pieces(), Long::sum));
        checksum ^= rows.getLong(5);
      }
    }
    return new ArchivedOrders(count, hash, checksum, sums);
  }

  private static List<ArchivedRange.Quantity> quantities(ResultSet range) throws SQLException {
    try {
      return CborReader.read(range.getBytes(4), 0, in -> in.records(ArchivedRange.Quantity.class));
    } catch (IOException e) {
      // Do not pass e as the cause. The database would classify an exception with an IOException
      // among its causes as a disk failure, and not as a damaged file.
      throw new DamagedFileException(
          "the archived orders before "
              + range.getLong(1)
              + " have unreadable quantities: "
              + e.getMessage());
    }
  }
}
