package toystore.order.sale;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.node.replica.RecordTable;
import toystore.protocol.api.Checkout;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleChain;
import toystore.protocol.sale.SaleRecord;

/** The SQL of the journal and of the tables that follow from it. */
public final class JournalTables {
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Stored(long number, byte[] body) {}

  private record Latest(long number, long latest) {}

  private record Placement(long endOrder, long number) {}

  record Named(UUID name, long number) {}

  /**
   * A reserved checkout.
   *
   * @param latest the number of its newest record
   * @param bytes see {@link ByteBudget}
   */
  public record Open(long number, long latest, long deadlineMs, int bytes) {
    /** Comes before all others. */
    public static final Open FIRST = new Open(0, 0, 0, 0);
  }

  private static final RecordTable<Stored> JOURNAL = new RecordTable<>("journal", Stored.class);
  private static final RecordTable<Latest> ENDED =
      new RecordTable<>("ended_checkouts", Latest.class);
  private static final RecordTable<Open> OPEN = new RecordTable<>("open_checkouts", Open.class);
  private static final RecordTable<Placement> PLACEMENTS =
      new RecordTable<>("journal_orders", Placement.class);
  private static final RecordTable<Named> VALUES = new RecordTable<>("journal_values", Named.class);

  /** H2 keeps a whole result in memory, and this many of the largest records have 5 MB. */
  private static final int RECORDS_PER_QUERY = 8;

  /**
   * The index has deadlines rounded up to this step. Reservations that are due together then expire
   * in the order of their rows, and not at random places all over the file.
   */
  private static final long DUE_STEP_MS = 250;

  private JournalTables() {}

  /** Writes consecutive records, and only the last state of each row that they change. */
  static void write(Connection transaction, List<JournalRows> added) throws SQLException {
    List<Stored> records = new ArrayList<>();
    List<Placement> placements = new ArrayList<>();
    Map<UUID, Named> values = new LinkedHashMap<>();
    List<Latest> ends = new ArrayList<>();
    List<Latest> afterEnds = new ArrayList<>();
    Map<Long, Open> open = new LinkedHashMap<>();
    List<Long> outdated = new ArrayList<>();
    for (JournalRows rows : added) {
      SaleRecord record = rows.record();
      records.add(new Stored(record.number(), CborWriter.bytes(record)));
      rows.values().forEach((name, value) -> values.put(name, new Named(name, value)));
      if (record.ordersAfter() > record.orders()) {
        placements.add(new Placement(record.ordersAfter(), record.number()));
      }
      CheckoutRow checkout = record.checkout();
      if (checkout != null) {
        long number = checkout.number();
        if (checkout.state() == Checkout.State.RESERVED) {
          long dueMs = Math.ceilDiv(checkout.deadlineMs(), DUE_STEP_MS) * DUE_STEP_MS;
          open.put(number, new Open(number, record.number(), dueMs, checkout.bytes()));
        } else if (record.kind().way().reserved() < 0) {
          open.remove(number);
          ends.add(new Latest(number, record.number()));
          if (number < records.getFirst().number()) {
            outdated.add(number);
          }
        } else if (number != record.number()) {
          afterEnds.add(new Latest(number, record.number()));
        }
      }
    }
    JOURNAL.insert(transaction, records);
    PLACEMENTS.insert(transaction, placements);
    VALUES.merge(transaction, values.values());
    ENDED.insert(transaction, ends);
    ENDED.merge(transaction, afterEnds);
    open.keySet().stream()
        .filter(number -> number < records.getFirst().number())
        .forEach(outdated::add);
    deleteOpen(transaction, outdated);
    OPEN.insert(transaction, List.copyOf(open.values()));
  }

  private static void deleteOpen(Connection transaction, List<Long> numbers) throws SQLException {
    try (PreparedStatement delete =
        transaction.prepareStatement("DELETE FROM open_checkouts WHERE number = ANY(?)")) {
      for (Object some : chunks(numbers)) {
        delete.setObject(1, some);
        delete.addBatch();
      }
      delete.executeBatch();
    }
  }

  /** A statement costs more than a row, but H2 compares each row with every element of an array. */
  private static List<Long[]> chunks(List<Long> numbers) {
    return numbers.stream()
        .gather(Gatherers.windowFixed(32))
        .map(some -> some.toArray(Long[]::new))
        .toList();
  }

  /** The newest records of those of these checkouts that are reserved. */
  static List<SaleRecord> ofOpen(Connection connection, List<Long> numbers) throws SQLException {
    List<SaleRecord> found = new ArrayList<>();
    for (Object some : chunks(numbers)) {
      Object newest =
          OPEN.select(connection, "WHERE number = ANY(?)", some).stream()
              .map(Open::latest)
              .toArray(Long[]::new);
      found.addAll(records(connection, "WHERE number = ANY(?)", newest));
    }
    return found;
  }

  static Optional<SaleRecord> last(Connection connection) throws SQLException {
    return one(connection, "ORDER BY number DESC LIMIT 1");
  }

  static Optional<SaleRecord> record(Connection connection, long number) throws SQLException {
    return one(connection, "WHERE number = ?", number);
  }

  /** The next few records from a number on. */
  static List<SaleRecord> from(Connection connection, long number) throws SQLException {
    return records(
        connection, "WHERE number >= ? ORDER BY number LIMIT ?", number, RECORDS_PER_QUERY);
  }

  static Optional<SaleRecord> latest(Connection connection, long number) throws SQLException {
    // A checkout can move from the first table to the second one between the queries.
    Open open = OPEN.find(connection, "WHERE number = ?", number);
    if (open != null) {
      return record(connection, open.latest());
    }
    Latest changed = ENDED.find(connection, "WHERE number = ?", number);
    return record(connection, changed == null ? number : changed.latest());
  }

  /** The first record that has placed this order or a later one. */
  static Optional<SaleRecord> placingFrom(Connection connection, long order) throws SQLException {
    Placement next =
        PLACEMENTS.find(connection, "WHERE end_order > ? ORDER BY end_order LIMIT 1", order);
    return next == null ? Optional.empty() : record(connection, next.number());
  }

  static long value(Connection connection, UUID name) throws SQLException {
    Named row = VALUES.find(connection, "WHERE name = ?", name);
    return row == null ? 0 : row.number();
  }

  static List<UUID> namesOfValues(Connection connection, int limit) throws SQLException {
    return VALUES.select(connection, "LIMIT ?", limit).stream().map(Named::name).toList();
  }

  static List<Open> open(Connection connection, long after, int limit) throws SQLException {
    return OPEN.select(connection, "WHERE number > ? ORDER BY number LIMIT ?", after, limit);
  }

  static List<Open> due(Connection connection, Open after, long nowMs, int limit)
      throws SQLException {
    return OPEN.select(
        connection,
        "WHERE deadline_ms BETWEEN ? AND ? AND (deadline_ms > ? OR number > ?) ORDER BY deadline_ms, number LIMIT ?",
        after.deadlineMs(),
        nowMs,
        after.deadlineMs(),
        after.number(),
        limit);
  }

  static long countOpen(Connection connection) throws SQLException {
    return Database.queryNumber(connection, "SELECT COUNT(*) FROM open_checkouts");
  }

  /**
   * Checks about this many records against their running hash, and that their keys and checkouts
   * lead to them. Returns the number of the next record, or 0 after the last one.
   */
  static long check(Connection connection, JournalLists lists, long from, int count)
      throws SQLException {
    SaleChain chain =
        new SaleChain(
            from, record(connection, from - 1).map(SaleRecord::hash).orElse(RunningHash.START));
    while (chain.next() < from + count) {
      List<SaleRecord> records = from(connection, chain.next());
      if (records.isEmpty()) {
        return 0;
      }
      for (SaleRecord record : records) {
        try {
          chain.add(record);
        } catch (IOException e) {
          throw damaged(String.valueOf(e.getMessage()));
        }
        if (!isIndexed(connection, lists, record)) {
          throw damaged("the indexes of the journal lack record " + record.number());
        }
      }
    }
    return chain.next();
  }

  private static boolean isIndexed(Connection connection, JournalLists lists, SaleRecord record)
      throws SQLException {
    SaleRecord.Key key = record.key();
    if (key != null && !lists.list(connection, key.id(), -1, 1).contains(record.number())) {
      return false;
    }
    CheckoutRow checkout = record.checkout();
    return checkout == null
        || latest(connection, checkout.number())
            .filter(now -> now.number() >= record.number())
            .isPresent();
  }

  private static Optional<SaleRecord> one(
      Connection connection, String clauses, Object... parameters) throws SQLException {
    return records(connection, clauses, parameters).stream().findFirst();
  }

  private static List<SaleRecord> records(
      Connection connection, String clauses, Object... parameters) throws SQLException {
    List<SaleRecord> records = new ArrayList<>();
    for (Stored row : JOURNAL.select(connection, clauses, parameters)) {
      try {
        records.add(MessageCodec.fromCbor(row.body(), SaleRecord.class));
      } catch (IOException e) {
        throw damaged(
            "record " + row.number() + " of the journal is unreadable: " + e.getMessage());
      }
    }
    return records;
  }

  /** In this form the database records the damage, so the next start rebuilds the file. */
  private static SQLException damaged(String what) {
    return new SQLException(new DamagedFileException(what + ": the file is damaged"));
  }
}
