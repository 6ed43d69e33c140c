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

/** The indexes of the orders and of the journal of a file. */
public record LogIndex(TableIndex orders, TableIndex journal) {
  /** Lets a node that has just started compile its sales first. */
  private static final Duration FIRST_FILL = Duration.ofSeconds(2);

  private static final Duration FILL_EVERY = Duration.ofSeconds(10);

  /** Leaves the processor to sales between two blocks. */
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

  /** Builds the missing blocks on a thread of its own, until the result is closed. */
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
   * The orders that are owed money, or null if too many blocks are missing to tell that in time.
   */
  public @Nullable NavigableSet<Long> owedOrders(Journal.View records, Deadline enough) {
    NavigableSet<Long> owed = new TreeSet<>();
    LongConsumer note =
        debt -> {
          var _ = debt < 0 ? owed.remove(~debt) : owed.add(debt);
        };
    long end = records.count();
    long next = 0;
    while (next < end && !enough.passed()) {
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
