package toystore.order.log;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.BulkInsert;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Migrations;
import toystore.order.archive.ArchiveTables;
import toystore.order.archive.ArchivedOrder;
import toystore.order.archive.ArchivedRange;

/** The SQL of the order log. */
public final class OrderTables {
  /** The last script runs when the first orders are archived. */
  public static final Migrations MIGRATIONS =
      new Migrations(
          OrderTables.class,
          List.of(
              "V1__order_log.sql",
              "V2__holds_by_order.sql",
              "V3__log_terms.sql",
              "V4__archive.sql"),
          3);

  /** The largest number of Raft terms that a replica remembers. */
  static final int MAX_TERMS = 1_000;

  private static final String SELECT = "SELECT " + OrderRow.COLUMNS + " FROM orders ";

  /** The number of rows that one query of a full scan reads. */
  private static final int SCAN_ROWS = 1_000;

  private static final BulkInsert<OrderRow> INSERT_ORDERS =
      new BulkInsert<>("orders", OrderRow.COLUMNS, OrderTables::bindOrder);

  private OrderTables() {}

  /** Writes changes. Inserting the new orders takes most of the time. */
  static void write(Connection transaction, List<OrderRowChange> changes) throws SQLException {
    OrderRowChange.Time time = null;
    List<OrderRow> orders = new ArrayList<>();
    List<ArchivedOrder> remains = new ArrayList<>();
    List<ArchivedRange> dropped = new ArrayList<>();
    try (PreparedStatement tombstone =
        transaction.prepareStatement("MERGE INTO tombstones KEY(hold_id) VALUES (?, ?, ?)")) {
      for (OrderRowChange change : changes) {
        switch (change) {
          case OrderRowChange.Placed placed -> orders.add(placed.row());
          case OrderRowChange.Tombstoned t -> {
            tombstone.setObject(1, t.holdId());
            tombstone.setLong(2, t.timeMs());
            tombstone.setLong(3, t.logIndex());
            tombstone.addBatch();
          }
          case OrderRowChange.Remains r -> remains.add(r.order());
          case OrderRowChange.Dropped d -> dropped.add(d.range());
          case OrderRowChange.Time latest -> time = latest;
          case OrderRowChange.TermStarted term -> writeTerm(transaction, term);
        }
      }
      tombstone.executeBatch();
    }
    INSERT_ORDERS.write(transaction, orders);
    // The same transaction may have inserted the rows that are dropped, so this step comes later.
    if (!dropped.isEmpty()) {
      ArchiveTables.writeOrders(transaction, remains);
      for (ArchivedRange range : dropped) {
        ArchiveTables.writeRange(transaction, range);
      }
    }
    if (time != null) {
      writeTime(transaction, time);
    }
  }

  private static void bindOrder(PreparedStatement insert, int first, OrderRow row)
      throws SQLException {
    insert.setLong(first, row.number());
    insert.setObject(first + 1, row.orderId());
    insert.setObject(first + 2, row.holdId());
    insert.setString(first + 3, row.name());
    insert.setInt(first + 4, row.quantity());
    insert.setLong(first + 5, row.unitPriceCents());
    insert.setLong(first + 6, row.productVersion());
    insert.setLong(first + 7, row.placedAtMs());
    insert.setLong(first + 8, row.logIndex());
    insert.setBytes(first + 9, row.hash().bytes());
  }

  private static void writeTime(Connection transaction, OrderRowChange.Time time)
      throws SQLException {
    try (PreparedStatement merge =
            transaction.prepareStatement("MERGE INTO log_time KEY(id) VALUES (0, ?, ?)");
        PreparedStatement prune =
            transaction.prepareStatement("DELETE FROM tombstones WHERE time_ms < ?")) {
      merge.setLong(1, time.nowMs());
      merge.setLong(2, time.prunedBeforeMs());
      merge.executeUpdate();
      prune.setLong(1, time.prunedBeforeMs());
      prune.executeUpdate();
    }
  }

  /** Writes the start of a term, and deletes the oldest terms. */
  private static void writeTerm(Connection transaction, OrderRowChange.TermStarted term)
      throws SQLException {
    try (PreparedStatement merge =
            transaction.prepareStatement("MERGE INTO log_terms KEY(first_index) VALUES (?, ?, ?)");
        PreparedStatement delete =
            transaction.prepareStatement(
                "DELETE FROM log_terms WHERE first_index <= (SELECT first_index FROM log_terms"
                    + " ORDER BY first_index DESC LIMIT 1 OFFSET ?)")) {
      merge.setLong(1, term.firstIndex());
      merge.setLong(2, term.term());
      merge.setString(3, term.leader());
      merge.executeUpdate();
      delete.setInt(1, MAX_TERMS);
      delete.executeUpdate();
    }
  }

  /** The terms that this replica remembers, oldest first. */
  static List<OrderRowChange.TermStarted> terms(Connection connection) throws SQLException {
    List<OrderRowChange.TermStarted> terms = new ArrayList<>();
    try (PreparedStatement select =
            connection.prepareStatement(
                "SELECT first_index, term, leader FROM log_terms ORDER BY first_index");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        terms.add(
            new OrderRowChange.TermStarted(rows.getLong(1), rows.getLong(2), rows.getString(3)));
      }
    }
    return terms;
  }

  static OrderRowChange.Time time(Connection connection) throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement("SELECT now_ms, pruned_before_ms FROM log_time");
        ResultSet rows = select.executeQuery()) {
      return rows.next()
          ? new OrderRowChange.Time(rows.getLong(1), rows.getLong(2))
          : new OrderRowChange.Time(0, 0);
    }
  }

  static Map<UUID, OrderRowChange.Tombstoned> tombstones(Connection connection)
      throws SQLException {
    Map<UUID, OrderRowChange.Tombstoned> tombstones = new HashMap<>();
    try (PreparedStatement select =
            connection.prepareStatement("SELECT hold_id, time_ms, log_index FROM tombstones");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        UUID holdId = rows.getObject(1, UUID.class);
        tombstones.put(
            holdId, new OrderRowChange.Tombstoned(holdId, rows.getLong(2), rows.getLong(3)));
      }
    }
    return tombstones;
  }

  /** The archived orders of the file. */
  static LogPrefix archived(Connection connection) throws SQLException {
    if (!MIGRATIONS.areAllApplied(connection)) {
      return LogPrefix.EMPTY;
    }
    try (PreparedStatement select =
            connection.prepareStatement(
                "SELECT end_number, hash FROM archived_ranges ORDER BY end_number DESC LIMIT 1");
        ResultSet rows = select.executeQuery()) {
      return rows.next()
          ? new LogPrefix(rows.getLong(1), hash(rows.getString(2)))
          : LogPrefix.EMPTY;
    }
  }

  private static OrderRow.Hash hash(String hex) {
    try {
      return OrderRow.Hash.parse(hex);
    } catch (IllegalArgumentException e) {
      throw new DamagedFileException("the hash of the archived orders is unreadable", e);
    }
  }

  /** All orders of the file, archived or not. */
  static LogPrefix all(Connection connection) throws SQLException {
    OrderRow last = last(connection);
    return last == null ? archived(connection) : LogPrefix.upTo(last);
  }

  static @Nullable OrderRow last(Connection connection) throws SQLException {
    return one(connection, SELECT + "ORDER BY number DESC LIMIT 1", null);
  }

  static @Nullable OrderRow byNumber(Connection connection, long number) throws SQLException {
    return one(connection, SELECT + "WHERE number = ?", number);
  }

  static @Nullable OrderRow byOrderId(Connection connection, UUID orderId) throws SQLException {
    return one(connection, SELECT + "WHERE order_id = ?", orderId);
  }

  /** Returns those of the given holds to which an order refers. Reads all rows. */
  static Set<UUID> holdsWithOrder(Connection connection, Set<UUID> holds) throws SQLException {
    Set<UUID> named = new HashSet<>();
    // This loop looks up each row in the set of holds. If the query contained the holds, H2 would
    // compare each row with every hold.
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT number, hold_id FROM orders WHERE number > ? ORDER BY number LIMIT ?")) {
      long last = -1;
      int found = SCAN_ROWS;
      while (found == SCAN_ROWS) {
        select.setLong(1, last);
        select.setInt(2, SCAN_ROWS);
        found = 0;
        try (ResultSet rows = select.executeQuery()) {
          while (rows.next()) {
            found++;
            last = rows.getLong(1);
            UUID holdId = rows.getObject(2, UUID.class);
            if (holds.contains(holdId)) {
              named.add(holdId);
            }
          }
        }
      }
    }
    return named;
  }

  private static @Nullable OrderRow one(
      Connection connection, String sql, @Nullable Object parameter) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      if (parameter != null) {
        select.setObject(1, parameter);
      }
      try (ResultSet rows = select.executeQuery()) {
        return rows.next() ? OrderRow.read(rows) : null;
      }
    }
  }

  /** The first {@code limit} rows after an order number, in ascending order. */
  static List<OrderRow> after(Connection connection, long number, int limit) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(SELECT + "WHERE number > ? ORDER BY number LIMIT ?")) {
      select.setLong(1, number);
      select.setInt(2, limit);
      return rows(select);
    }
  }

  /**
   * The rows that H2 finds for these ids through the index of order ids. The rows are not sorted.
   */
  static List<OrderRow> byOrderIds(Connection connection, UUID[] orderIds) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(SELECT + "WHERE order_id = ANY(?)")) {
      select.setObject(1, orderIds);
      return rows(select);
    }
  }

  private static List<OrderRow> rows(PreparedStatement select) throws SQLException {
    List<OrderRow> found = new ArrayList<>();
    try (ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        found.add(OrderRow.read(rows));
      }
    }
    return found;
  }
}
