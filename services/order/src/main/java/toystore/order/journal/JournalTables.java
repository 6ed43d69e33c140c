package toystore.order.journal;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Sql;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.replica.RecordTable;

/**
 * The SQL for the journal's records, and for two tables that are derived from them. The table
 * {@code journal_orders} finds the record that placed an order. The table {@code journal_values}
 * has the named values that records set; see {@link JournalRows}.
 */
public final class JournalTables {
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Stored(long number, byte[] body) {}

  private record Placement(long endOrder, long number) {}

  record Named(UUID name, long number) {}

  private static final RecordTable<Stored> JOURNAL = new RecordTable<>("journal", Stored.class);

  private static final RecordTable<Placement> PLACEMENTS =
      new RecordTable<>("journal_orders", Placement.class);
  private static final RecordTable<Named> VALUES = new RecordTable<>("journal_values", Named.class);

  /**
   * The number of journal records that one query reads. H2 keeps a whole result in memory, and
   * eight records of the largest size take 5 MB.
   */
  public static final int RECORDS_PER_QUERY = 8;

  private JournalTables() {}

  static void insert(Connection transaction, List<JournalRecord> records) throws SQLException {
    JOURNAL.insert(
        transaction,
        records.stream().map(one -> new Stored(one.number(), CborWriter.bytes(one))).toList());
  }

  /**
   * Updates {@code journal_orders} and {@code journal_values} for consecutive records. If several
   * of the records set the same named value, only the last value is written.
   */
  static void write(Connection transaction, List<JournalRows> added) throws SQLException {
    List<Placement> placements = new ArrayList<>();
    Map<UUID, Named> values = new LinkedHashMap<>();

    for (JournalRows rows : added) {
      JournalRecord record = rows.record();
      rows.values().forEach((name, value) -> values.put(name, new Named(name, value)));
      if (record.ordersAfter() > record.orders()) {
        placements.add(new Placement(record.ordersAfter(), record.number()));
      }
    }
    PLACEMENTS.insert(transaction, placements);
    VALUES.merge(transaction, values.values());
  }

  static Optional<JournalRecord> last(Connection connection) throws SQLException {
    return one(connection, "ORDER BY number DESC LIMIT 1");
  }

  /** Returns the records with these numbers. A number whose record is not in H2 is skipped. */
  public static List<JournalRecord> numbered(Connection connection, Long[] numbers)
      throws SQLException {
    return records(connection, "WHERE number = ANY(?)", (Object) numbers);
  }

  public static Optional<JournalRecord> record(Connection connection, long number)
      throws SQLException {
    return one(connection, "WHERE number = ?", number);
  }

  /**
   * Returns the length in bytes of a stored record without decoding it, or 0 if there is no such
   * record.
   */
  static int length(Connection connection, long number) throws SQLException {
    String sql = "SELECT OCTET_LENGTH(body) FROM journal WHERE number = ?";
    return Sql.query(connection, sql, rows -> rows.next() ? rows.getInt(1) : 0, number);
  }

  /** Returns up to {@link #RECORDS_PER_QUERY} records, beginning with the record {@code number}. */
  public static List<JournalRecord> from(Connection connection, long number) throws SQLException {
    return records(
        connection, "WHERE number >= ? ORDER BY number LIMIT ?", number, RECORDS_PER_QUERY);
  }

  /**
   * Returns the encoded bytes of consecutive records, beginning with the record {@code first}. It
   * returns as many records as fit into one {@link ByteBudget}.
   */
  static List<byte[]> stored(Connection connection, long first) throws SQLException {
    Sql.Reader<List<byte[]>> page =
        rows -> {
          List<byte[]> bodies = new ArrayList<>();
          ByteBudget budget = new ByteBudget();
          while (rows.next() && rows.getLong(1) == first + bodies.size()) {
            byte[] body = rows.getBytes(2);
            if (!budget.tryAdd(body.length)) {
              break;
            }
            bodies.add(body);
          }
          return bodies;
        };
    String sql = "SELECT number, body FROM journal WHERE number >= ? ORDER BY number";
    return Sql.queryLazily(connection, sql, page, first);
  }

  /**
   * Returns the number of the first record that placed this order or a later order, or -1 if there
   * is no such record.
   */
  static long placingFrom(Connection connection, long order) throws SQLException {
    Placement next =
        PLACEMENTS.find(connection, "WHERE end_order > ? ORDER BY end_order LIMIT 1", order);
    return next == null ? -1 : next.number();
  }

  /**
   * Returns the record that placed an order. The result is empty for a plain purchase, which has no
   * customer, pools or sale times, because such a purchase writes no record.
   */
  public static Optional<JournalRecord> placing(Connection connection, long order)
      throws SQLException {
    return record(connection, placingFrom(connection, order))
        .filter(record -> record.orders() <= order);
  }

  static long value(Connection connection, UUID name) throws SQLException {
    Named row = VALUES.find(connection, "WHERE name = ?", name);
    return row == null ? 0 : row.number();
  }

  static List<UUID> namesOfValues(Connection connection, int limit) throws SQLException {
    return VALUES.select(connection, "LIMIT ?", limit).stream().map(Named::name).toList();
  }

  /**
   * Checks about {@code count} records for damage, beginning with the record {@code from}. Each
   * record must match its running hash. If it has an idempotency key, a lookup of that key must
   * find the record.
   *
   * @return the number of the next record to check, or 0 after the last record
   */
  static long check(Connection connection, JournalLists lists, long from, int count)
      throws SQLException {
    JournalChain chain =
        new JournalChain(
            from, record(connection, from - 1).map(JournalRecord::hash).orElse(RunningHash.START));
    while (chain.next() < from + count) {
      List<JournalRecord> records = from(connection, chain.next());
      if (records.isEmpty()) {
        return 0;
      }
      for (JournalRecord record : records) {
        try {
          chain.add(record);
        } catch (IOException e) {
          throw damaged(String.valueOf(e.getMessage()));
        }
        RequestKey key = record.entry().key();
        if (key != null && !lists.list(connection, key.id(), -1, 1).contains(record.number())) {
          throw damaged("the indexes of the journal lack record " + record.number());
        }
      }
    }
    return chain.next();
  }

  private static Optional<JournalRecord> one(
      Connection connection, String clauses, Object... parameters) throws SQLException {
    return records(connection, clauses, parameters).stream().findFirst();
  }

  private static List<JournalRecord> records(
      Connection connection, String clauses, Object... parameters) throws SQLException {
    List<JournalRecord> records = new ArrayList<>();
    for (Stored row : JOURNAL.select(connection, clauses, parameters)) {
      try {
        records.add(CborReader.read(row.body(), 0, JournalRecord::read));
      } catch (IOException e) {
        throw damaged(
            "record " + row.number() + " of the journal is unreadable: " + e.getMessage());
      }
    }
    return records;
  }

  /**
   * Creates the exception for a damaged record. It is wrapped in an {@link SQLException}, because
   * the database then marks the file as damaged, and the next start rebuilds the file.
   */
  private static SQLException damaged(String what) {
    return new SQLException(new DamagedFileException(what + ": the file is damaged"));
  }
}
