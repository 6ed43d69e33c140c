package toystore.order.log.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.IdIndex;
import toystore.db.storage.Migrations;
import toystore.db.storage.Sql;
import toystore.db.storage.WriteBehind;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalRows;
import toystore.order.log.archive.ArchiveTables;
import toystore.order.log.archive.ArchivedOrder;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.report.LogIndex;
import toystore.order.log.report.RevenueSums;
import toystore.replica.RecordTable;

/**
 * The SQL for an order replica's H2 file: its schema scripts, and the tables of orders, of
 * tombstones (holds that no order may use), of Raft terms, and of the Raft log's time.
 */
public final class OrderTables {
  /**
   * The schema script that creates the tables of archived orders. Unlike the other scripts, it only
   * runs when the first orders are archived.
   *
   * <p>A release that does not support archiving refuses a file in which this script has run. That
   * is intended, because such a release would mistake the dropped orders for damage. Running the
   * script late keeps the file usable for such a release until orders are actually dropped.
   */
  private static final String ARCHIVE = "V4__archive.sql";

  public static final Migrations MIGRATIONS =
      new Migrations(
          OrderTables.class,
          List.of(
              "V1__order_log.sql",
              "V2__holds_by_order.sql",
              "V3__log_terms.sql",
              ARCHIVE,
              "V5__journal.sql",
              "V6__id_indexes.sql",
              "V7__small_extensions.sql",
              "V8__queues.sql",
              "V9__sums.sql",
              "V10__joined_draws.sql",
              "V11__seasons.sql",
              "V12__payments.sql",
              "V13__derived_rows.sql",
              "V14__row_checksums.sql"),
          Set.of(ARCHIVE));

  /** The largest number of Raft terms that a replica remembers. */
  public static final int MAX_TERMS = 1_000;

  /** The number of rows that one query of a full scan reads. */
  private static final int SCAN_ROWS = 1_000;

  private static final RecordTable<LoggedOrder> ORDERS =
      new RecordTable<>("orders", LoggedOrder.class).withBinary("hash");
  private static final RecordTable<OrderRowChange.Tombstoned> TOMBSTONES =
      new RecordTable<>("tombstones", OrderRowChange.Tombstoned.class);
  private static final RecordTable<OrderRowChange.TermStarted> TERMS =
      new RecordTable<>("log_terms", OrderRowChange.TermStarted.class);
  private static final RecordTable<OrderRowChange.Time> TIME =
      new RecordTable<>("log_time", OrderRowChange.Time.class);

  private OrderTables() {}

  /**
   * Returns the sink that writes row changes to H2. In the same transaction, it writes the
   * journal's records, and updates the index of order ids, the revenue sums and the search indexes.
   */
  public static WriteBehind.Sink<OrderRowChange> sink(
      Journal journal, IdIndex<PlacedOrder> orderIds, RevenueSums sums, LogIndex index) {
    return new WriteBehind.Sink<>() {
      @Override
      public void write(Connection transaction, List<OrderRowChange> changes) throws SQLException {
        journal.write(transaction, OrderTables.write(transaction, changes));
        List<PlacedOrder> orders = new ArrayList<>();
        for (OrderRowChange change : changes) {
          if (change instanceof OrderRowChange.Placed placed) {
            orders.add(placed.row());
            sums.add(transaction, placed.row());
            index.add(transaction, placed.row());
          } else if (change instanceof OrderRowChange.Recorded recorded) {
            sums.add(transaction, recorded.rows().record());
            index.add(transaction, recorded.rows().record());
          } else if (change instanceof OrderRowChange.Remains remains) {
            // Index the id of an archived order too. A replica that received the order in its
            // archived form during a catch-up never had the full row, so the id may not be indexed
            // yet.
            orders.add(remains.order());
          }
        }
        orderIds.add(transaction, orders);
      }

      @Override
      public int weight(OrderRowChange change) {
        return change instanceof OrderRowChange.Recorded recorded ? recorded.rows().weight() : 1;
      }
    };
  }

  /**
   * Writes all changes except the journal's records, and returns those records for the caller to
   * write. Inserting the new orders takes most of the time.
   */
  public static List<JournalRows> write(Connection transaction, List<OrderRowChange> changes)
      throws SQLException {
    List<JournalRows> records = new ArrayList<>();
    OrderRowChange.Time time = null;
    List<LoggedOrder> orders = new ArrayList<>();
    List<ArchivedOrder> remains = new ArrayList<>();
    List<ArchivedRange> dropped = new ArrayList<>();
    List<OrderRowChange.Tombstoned> tombstones = new ArrayList<>();
    for (OrderRowChange change : changes) {
      switch (change) {
        case OrderRowChange.Placed placed -> orders.add(placed.row());
        case OrderRowChange.Recorded recorded -> records.add(recorded.rows());
        case OrderRowChange.Tombstoned t -> tombstones.add(t);
        case OrderRowChange.Remains r -> remains.add(r.order());
        case OrderRowChange.Dropped d -> dropped.add(d.range());
        case OrderRowChange.Time latest -> time = latest;
        case OrderRowChange.TermStarted term -> writeTerm(transaction, term);
      }
    }
    TOMBSTONES.merge(transaction, tombstones);
    ORDERS.insert(transaction, orders);

    // Drop archived orders only after the insert above, because this transaction may both insert
    // and drop the same order.
    if (!dropped.isEmpty()) {
      ArchiveTables.writeOrders(transaction, remains);
      for (ArchivedRange range : dropped) {
        ArchiveTables.writeRange(transaction, range);
      }
    }
    if (time != null) {
      writeTime(transaction, time);
    }
    return records;
  }

  /** Creates the tables of archived orders, and returns false if they exist already. */
  static boolean createArchive(Connection transaction) throws SQLException {
    return MIGRATIONS.applyDeferred(transaction, ARCHIVE);
  }

  private static void writeTime(Connection transaction, OrderRowChange.Time time)
      throws SQLException {
    String merge = "MERGE INTO log_time KEY(id) VALUES (0, ?, ?)";
    Sql.update(transaction, merge, time.nowMs(), time.prunedBeforeMs());
    Sql.update(transaction, "DELETE FROM tombstones WHERE time_ms < ?", time.prunedBeforeMs());
  }

  /** Writes the start of a Raft term, and deletes all but the newest {@link #MAX_TERMS} terms. */
  private static void writeTerm(Connection transaction, OrderRowChange.TermStarted term)
      throws SQLException {
    TERMS.merge(transaction, List.of(term));
    Sql.update(
        transaction,
        "DELETE FROM log_terms WHERE first_index <= (SELECT first_index FROM log_terms"
            + " ORDER BY first_index DESC LIMIT 1 OFFSET ?)",
        MAX_TERMS);
  }

  /** Returns the Raft terms that this replica remembers, oldest first. */
  static List<OrderRowChange.TermStarted> terms(Connection connection) throws SQLException {
    return TERMS.select(connection, "ORDER BY first_index");
  }

  public static OrderRowChange.Time time(Connection connection) throws SQLException {
    return Objects.requireNonNullElse(TIME.find(connection, ""), new OrderRowChange.Time(0, 0));
  }

  static Map<UUID, OrderRowChange.Tombstoned> tombstones(Connection connection)
      throws SQLException {
    Map<UUID, OrderRowChange.Tombstoned> tombstones = new HashMap<>();
    TOMBSTONES.select(connection, "").forEach(row -> tombstones.put(row.holdId(), row));
    return tombstones;
  }

  /** Returns the count and the last running hash of the file's archived orders. */
  public static LogPrefix archived(Connection connection) throws SQLException {
    if (!MIGRATIONS.isApplied(connection, ARCHIVE)) {
      return LogPrefix.EMPTY;
    }
    return Sql.query(
        connection,
        "SELECT end_number, hash FROM archived_ranges ORDER BY end_number DESC LIMIT 1",
        rows ->
            rows.next()
                ? new LogPrefix(rows.getLong(1), hash(rows.getString(2)))
                : LogPrefix.EMPTY);
  }

  private static String hash(String hex) {
    try {
      return RunningHash.hex(HexFormat.of().parseHex(hex));
    } catch (IllegalArgumentException e) {
      throw new DamagedFileException("the hash of the archived orders is unreadable", e);
    }
  }

  /** Returns the count and the last running hash of all orders in the file, archived or not. */
  public static LogPrefix all(Connection connection) throws SQLException {
    LoggedOrder last = last(connection);
    return last == null ? archived(connection) : LogPrefix.upTo(last);
  }

  static @Nullable LoggedOrder last(Connection connection) throws SQLException {
    return ORDERS.find(connection, "ORDER BY number DESC LIMIT 1");
  }

  static @Nullable LoggedOrder byNumber(Connection connection, long number) throws SQLException {
    return ORDERS.find(connection, "WHERE number = ?", number);
  }

  /** Returns those of the given holds to which an order refers. Reads all rows. */
  static Set<UUID> holdsWithOrder(Connection connection, Set<UUID> holds) throws SQLException {
    Set<UUID> withOrder = new HashSet<>();
    // Read the hold id of every order, and look it up in the Java set. If the holds were part of
    // the SQL query, H2 would compare each row with every hold.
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
              withOrder.add(holdId);
            }
          }
        }
      }
    }
    return withOrder;
  }

  /** Returns the first {@code limit} orders after the order {@code number}, in ascending order. */
  static List<LoggedOrder> after(Connection connection, long number, int limit)
      throws SQLException {
    return ORDERS.select(connection, "WHERE number > ? ORDER BY number LIMIT ?", number, limit);
  }
}
