package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.Extension;
import toystore.internal.stored.journal.JournalRecord;
import toystore.order.journal.JournalTables;
import toystore.protocol.api.Checkout;
import toystore.replica.RecordTable;

/**
 * The H2 tables {@code open_checkouts} and {@code ended_checkouts}. A replica uses them to find the
 * newest journal record of a checkout, and to find reserved checkouts by their deadlines.
 */
final class CheckoutTables {
  private record Latest(long number, long latest) {}

  /**
   * A row of {@code open_checkouts}: a reserved checkout.
   *
   * @param latest the number of the checkout's newest journal record
   * @param bytes the checkout's estimated size, for a {@link ByteBudget}
   */
  record Open(long number, long latest, long deadlineMs, int bytes) {
    /** A cursor that sorts before every real row. */
    static final Open FIRST = new Open(0, 0, 0, 0);
  }

  private static final RecordTable<Latest> ENDED =
      new RecordTable<>("ended_checkouts", Latest.class);
  private static final RecordTable<Open> OPEN = new RecordTable<>("open_checkouts", Open.class);

  /**
   * The deadlines in {@code open_checkouts} are rounded up to a multiple of this step. Reservations
   * that are due at about the same time then have equal deadlines, and expire in the order of their
   * checkout numbers. So the expiry changes neighbouring rows, instead of writing at random
   * positions all over the H2 file.
   */
  private static final long DUE_STEP_MS = 250;

  private CheckoutTables() {}

  /**
   * Updates both tables for a run of consecutive journal records. If several of the records change
   * the same checkout, only its final state is written to {@code open_checkouts}.
   */
  static void write(Connection transaction, List<JournalRecord> records) throws SQLException {
    long first = records.getFirst().number();
    List<Latest> ends = new ArrayList<>();
    List<Latest> afterEnds = new ArrayList<>();
    Map<Long, Open> open = new LinkedHashMap<>();
    List<Long> outdated = new ArrayList<>();
    for (JournalRecord record : records) {
      if (record.entry() instanceof Extension extension) {
        long number = extension.checkout();
        Open before = open.containsKey(number) ? open.get(number) : findOpen(transaction, number);
        int bytes = requireNonNull(before).bytes();
        open.put(number, new Open(number, record.number(), dueMs(extension.deadlineMs()), bytes));
      } else if (record.entry() instanceof CheckoutEntry change) {
        CheckoutRow checkout = change.checkout();
        long number = checkout.number();
        if (checkout.state() == Checkout.State.RESERVED) {
          long dueMs = dueMs(checkout.deadlineMs());
          open.put(number, new Open(number, record.number(), dueMs, checkout.bytes()));
        } else if (change.way().reserved() < 0) {
          open.remove(number);
          ends.add(new Latest(number, record.number()));
          if (number < first) {
            outdated.add(number);
          }
        } else if (number != record.number()) {
          afterEnds.add(new Latest(number, record.number()));
        }
      }
    }

    ENDED.insert(transaction, ends);
    ENDED.merge(transaction, afterEnds);
    open.keySet().stream().filter(number -> number < first).forEach(outdated::add);
    deleteOpen(transaction, outdated);
    OPEN.insert(transaction, List.copyOf(open.values()));
  }

  private static long dueMs(long deadlineMs) {
    return Math.ceilDiv(deadlineMs, DUE_STEP_MS) * DUE_STEP_MS;
  }

  private static @Nullable Open findOpen(Connection connection, long number) throws SQLException {
    return OPEN.find(connection, "WHERE number = ?", number);
  }

  private static void deleteOpen(Connection transaction, List<Long> numbers) throws SQLException {
    Sql.updateEach(
        transaction, "DELETE FROM open_checkouts WHERE number = ANY(?)", chunks(numbers));
  }

  /**
   * Splits the numbers into small arrays for {@code ANY(?)}. One statement for each number would be
   * slow, and so would one large array, because H2 compares each row with every element of the
   * array.
   */
  private static List<Long[]> chunks(List<Long> numbers) {
    return numbers.stream()
        .gather(Gatherers.windowFixed(32))
        .map(some -> some.toArray(Long[]::new))
        .toList();
  }

  /** Returns the newest record of each reserved checkout whose number is in the list. */
  static List<JournalRecord> ofOpen(Connection connection, List<Long> numbers) throws SQLException {
    List<JournalRecord> found = new ArrayList<>();
    for (Object some : chunks(numbers)) {
      Long[] newest =
          OPEN.select(connection, "WHERE number = ANY(?)", some).stream()
              .map(Open::latest)
              .toArray(Long[]::new);
      found.addAll(JournalTables.numbered(connection, newest));
    }
    return found;
  }

  static Optional<JournalRecord> latest(Connection connection, long number) throws SQLException {
    // Query open_checkouts first. A checkout that ends between the two queries moves from there to
    // ended_checkouts, so this order cannot miss it.
    Open open = findOpen(connection, number);
    if (open != null) {
      return JournalTables.record(connection, open.latest());
    }
    Latest changed = ENDED.find(connection, "WHERE number = ?", number);
    return JournalTables.record(connection, changed == null ? number : changed.latest());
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
}
