package toystore.order.log.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.IdIndex;
import toystore.db.storage.InterruptedCommit;
import toystore.db.storage.Sql;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.journal.Journal;
import toystore.order.log.archive.ArchiveTables;
import toystore.order.log.archive.ArchivedRange;

/**
 * Checks the stored orders against their running hash, which covers each order and all earlier
 * orders. There are two checks. Each start checks the newest orders. The background scrub ({@link
 * OrderLogScrub}) checks all orders and journal records step by step. The table {@code verified}
 * records how far each check has got.
 */
public final class OrderVerification {
  /**
   * The maximum number of rows that a replica checks when it starts. This limit bounds the duration
   * of a start.
   */
  private static final int MAX_ROWS_AT_START = 20_000;

  private static final int PAGE_ROWS = 1_000;

  /**
   * The ids of the rows of the table {@code verified}. There is one row each for the check at the
   * start, the scrub of the orders, and the scrub of the journal.
   */
  private static final int AT_START = 0;

  private static final int SCRUB = 1;
  private static final int JOURNAL_SCRUB = 2;

  private final Database database;
  private final IdIndex<PlacedOrder> orderIds;
  private final Journal journal;

  public OrderVerification(Database database, IdIndex<PlacedOrder> orderIds, Journal journal) {
    this.database = database;
    this.orderIds = orderIds;
    this.journal = journal;
  }

  /**
   * Checks the rows that were added since the last start, but at most the newest 20,000. Checks all
   * rows if another program has changed the file.
   *
   * @throws DamagedFileException if a row is missing or was changed; the message contains the
   *     number of the first such row
   */
  public static void verifyNewest(Database database) {
    if (database.readForLog(InterruptedCommit::wasUndone)) {
      // An interrupted H2 commit was undone when the file was opened. Release 2.0.0 may have marked
      // orders of that commit as checked. These orders are gone, so the checks would report them as
      // missing. To prevent this false alarm, delete the saved progress of all checks.
      database.write(transaction -> Sql.update(transaction, "DELETE FROM verified")).join();
      database.write(InterruptedCommit::forget).join();
    }
    LogPrefix reached =
        database.readForLog(connection -> {
          LogPrefix skipped = skippedAtStart(connection, MAX_ROWS_AT_START);
          return verify(
              connection,
              database.wasChangedElsewhere() ? OrderTables.archived(connection) : skipped,
              Integer.MAX_VALUE,
              null);
        });
    database.write(transaction -> mark(transaction, AT_START, reached)).join();
  }

  /**
   * Checks the next orders for the scrub, including their entries in the index of order ids.
   * Archived orders are checked in whole ranges.
   *
   * @return the orders that the scrub has checked so far; equal to {@code from} if no further
   *     orders exist
   * @throws DamagedFileException if a row is missing, was changed, or is not in the index; the
   *     message contains the number of the first such row
   */
  public LogPrefix scrub(LogPrefix from, int rows) {
    // Without a snapshot, orders that are archived during this step would seem to be missing.
    return database.readSnapshot(connection -> {
      long archived = OrderTables.archived(connection).orders();
      LogPrefix reached = from;
      while (reached.orders() < archived && reached.orders() - from.orders() < rows) {
        reached = verifyRange(connection, reached.orders());
      }
      return verify(connection, reached, (int) (rows - reached.orders() + from.orders()), orderIds);
    });
  }

  /** Checks the next records of the journal; see {@link Journal#check}. */
  public long scrubJournal(long from, int records) {
    return journal.check(from, records);
  }

  long journalScrubbed() {
    return database.readForLog(connection -> marked(connection, JOURNAL_SCRUB)).orders();
  }

  void markJournalScrubbed(long records) {
    var _ =
        database.write(transaction ->
            mark(transaction, JOURNAL_SCRUB, new LogPrefix(records, RunningHash.START)));
  }

  /** Checks the archived range that contains an order. */
  private LogPrefix verifyRange(Connection connection, long number) throws SQLException {
    ArchivedRange range = ArchiveTables.ranges(connection, number, 1).getFirst();
    if (range.first() > number || range.end() <= number || !range.isIntact()) {
      throw new DamagedFileException(
          "the archived orders from "
              + number
              + " on do not match their checksum: the file is damaged");
    }
    verifyIndex(connection, orderIds, range.orders());
    return LogPrefix.upTo(range);
  }

  /** Returns the scrub's progress as {@link #markScrubbed} last saved it. */
  LogPrefix scrubbed() {
    return database.readForLog(connection -> marked(connection, SCRUB));
  }

  CompletableFuture<LogPrefix> markScrubbed(LogPrefix reached) {
    return database.write(transaction -> mark(transaction, SCRUB, reached));
  }

  /** Returns the orders that {@link #verifyNewest} has marked as correct. */
  public static LogPrefix verifiedAtStart(Connection connection) throws SQLException {
    return marked(connection, AT_START);
  }

  private static LogPrefix marked(Connection connection, int id) throws SQLException {
    return Sql.query(
        connection,
        "SELECT orders, hash FROM verified WHERE id = ?",
        rows ->
            rows.next()
                ? new LogPrefix(rows.getLong(1), RunningHash.hex(rows.getBytes(2)))
                : LogPrefix.EMPTY,
        id);
  }

  private static LogPrefix mark(Connection transaction, int id, LogPrefix verified)
      throws SQLException {
    byte[] hash = HexFormat.of().parseHex(verified.hash());
    Sql.update(
        transaction, "MERGE INTO verified KEY(id) VALUES (?, ?, ?)", id, verified.orders(), hash);
    return verified;
  }

  /**
   * Returns the prefix of the orders that the check at a replica's start skips. The check covers
   * all orders after this prefix. These are the orders that were added since the last start, but at
   * most the newest {@code maxRows}.
   */
  public static LogPrefix skippedAtStart(Connection connection, int maxRows) throws SQLException {
    LogPrefix verified = verifiedAtStart(connection).orLonger(OrderTables.archived(connection));
    long end = OrderTables.all(connection).orders();
    if (verified.orders() > end) {
      throw new DamagedFileException(
          "order " + (verified.orders() - 1) + " is missing; the last is " + (end - 1));
    }
    if (end - verified.orders() <= maxRows) {
      return verified;
    }
    LoggedOrder before = OrderTables.byNumber(connection, end - maxRows - 1);
    if (before == null) {
      throw new DamagedFileException("order " + (end - maxRows - 1) + " is missing");
    }
    return LogPrefix.upTo(before);
  }

  /**
   * Recomputes the hashes of the rows that follow a verified prefix.
   *
   * @param maxRows the number of rows after which the check stops, rounded up to whole pages
   * @param orderIds the index to check as well, or null
   * @return the verified prefix, including the rows that this call has checked
   */
  private static LogPrefix verify(
      Connection connection, LogPrefix from, int maxRows, @Nullable IdIndex<PlacedOrder> orderIds)
      throws SQLException {
    RunningHash hasher = new RunningHash();
    LogPrefix reached = from;
    while (reached.orders() - from.orders() < maxRows) {
      List<LoggedOrder> rows =
          OrderTables.after(connection, reached.orders() - 1, Math.min(PAGE_ROWS, maxRows));
      if (rows.isEmpty()) {
        return reached;
      }
      for (LoggedOrder row : rows) {
        verifyRow(hasher, reached, row);
        reached = LogPrefix.upTo(row);
      }
      if (orderIds != null) {
        verifyIndex(connection, orderIds, rows);
      }
    }
    return reached;
  }

  private static void verifyRow(RunningHash hasher, LogPrefix before, LoggedOrder row) {
    if (row.number() != before.orders()) {
      throw new DamagedFileException(
          "order " + before.orders() + " is missing; the next is " + row.number());
    }
    if (!row.hashAfter(hasher, before.hash()).equals(row.hash())) {
      throw new DamagedFileException(
          "order " + row.number() + " does not match its running hash: the file is damaged");
    }
  }

  /**
   * Checks that a lookup by order id finds each of these orders. If the index lacked an order, a
   * repeated purchase would create a second order. The check also fails if two orders have the same
   * id, because the lookup then finds only the first order.
   */
  private static void verifyIndex(
      Connection connection, IdIndex<PlacedOrder> orderIds, List<? extends PlacedOrder> rows)
      throws SQLException {
    for (PlacedOrder row : rows) {
      if (!orderIds.isFirstMatch(connection, row)) {
        throw new DamagedFileException(
            "the index of order ids lacks order " + row.number() + ": the file is damaged");
      }
    }
  }
}
