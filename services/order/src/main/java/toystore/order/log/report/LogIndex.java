package toystore.order.log.report;

import static java.util.Objects.requireNonNull;
import static toystore.order.log.report.TableSums.BLOCK_ROWS;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.storage.Database;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;

/**
 * The two search indexes in a replica's H2 file: one over the orders, and one over the journal.
 * Each index consists of blocks that cover a fixed number of consecutive rows.
 */
public record LogIndex(TableIndex orders, TableIndex journal) {
  /**
   * The delay before missing blocks are built. In a node that has just started, the delay lets the
   * JIT compiler first compile the code that handles sales.
   */
  private static final Duration FIRST_FILL = Duration.ofSeconds(2);

  private static final Duration FILL_EVERY = Duration.ofSeconds(10);

  /**
   * The pause after each block that is built in the background, which leaves CPU time for sales.
   */
  private static final Duration PAUSE = Duration.ofMillis(50);

  public static LogIndex open(Database database) {
    return new LogIndex(TableIndex.ofOrders(database), TableIndex.ofJournal(database));
  }

  public void add(Connection transaction, LoggedOrder row) throws SQLException {
    orders.add(
        transaction,
        row.number(),
        open -> open.addOrder(row.placedAtMs(), row.name(), row.unitPriceCents(), row.quantity()));
  }

  public void add(Connection transaction, JournalRecord record) throws SQLException {
    journal.add(transaction, record.number(), open -> open.add(transaction, record));
  }

  /** Builds one missing block. Returns false if there is nothing to do for now. */
  public boolean fillNext() {
    return journal.fillNext() || orders.fillNext();
  }

  /**
   * Starts a thread that builds the missing blocks. Closing the returned object stops the thread.
   */
  public AutoCloseable fillInBackground() {
    PeriodicTask timer = PeriodicTask.named("index");
    PeriodicTask.Step fill =
        () -> {
          while (!timer.isClosed() && fillNext()) {
            LockSupport.parkNanos(PAUSE.toNanos());
          }
        };
    timer.start(Thread.ofPlatform(), FIRST_FILL, () -> FILL_EVERY, fill);
    return timer;
  }

  /**
   * Returns the numbers of the orders whose refunds staff have yet to pay out. Returns null if the
   * deadline passes first, or if so many index blocks are missing that reading their records would
   * take too long.
   */
  public @Nullable NavigableSet<Long> owedOrders(Journal.View records, Deadline deadline) {
    NavigableSet<Long> owed = new TreeSet<>();
    LongConsumer note =
        debt -> {
          var _ = debt < 0 ? owed.remove(~debt) : owed.add(debt);
        };
    long end = records.count();
    long next = 0;
    while (next < end && !deadline.passed()) {
      IndexBlock block = next % BLOCK_ROWS == 0 ? journal.block(next / BLOCK_ROWS) : null;
      if (block != null) {
        block.debts().forEach(note::accept);
        next = block.end();
      } else if (end - next > 2 * BLOCK_ROWS) {
        return null;
      } else {
        IndexBlock.debtOf(requireNonNull(records.record(next++))).ifPresent(note);
      }
    }
    return next < end ? null : owed;
  }
}
