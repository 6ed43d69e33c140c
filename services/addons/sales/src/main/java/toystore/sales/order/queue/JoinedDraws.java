package toystore.sales.order.queue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import toystore.db.storage.Sql;
import toystore.order.journal.Journal;
import toystore.replica.RecordTable;

/**
 * The checkouts that {@linkplain WaitingRoom#joinsDraw have joined a draw} without being logged as
 * early. A start cannot see this in the records of those who still wait, because the checkouts that
 * caused it may have left. Only a leader of release 1.1.0 logs such checkouts.
 */
final class JoinedDraws {
  private record Row(long number) {}

  private record Change(long record, long checkout, boolean joins) {}

  private static final RecordTable<Row> TABLE = new RecordTable<>("joined_draws", Row.class);

  private final Journal.View journal;
  private final Queue<Change> unwritten = new ConcurrentLinkedQueue<>();

  JoinedDraws(Journal.View journal) {
    this.journal = journal;
  }

  /** The written numbers in a range, with both ends. */
  Set<Long> between(long first, long last) {
    return journal.read(c -> TABLE.select(c, "WHERE number BETWEEN ? AND ?", first, last)).stream()
        .map(Row::number)
        .collect(Collectors.toSet());
  }

  /** Notes that a checkout joins a draw with the next record, or turns out not to have. */
  void note(long record, long checkout, boolean joins) {
    unwritten.add(new Change(record, checkout, joins));
  }

  /** Writes the changes up to the last record of a transaction. */
  void write(Connection transaction, long last) throws SQLException {
    for (Change next = unwritten.peek();
        next != null && next.record() <= last;
        next = unwritten.peek()) {
      if (unwritten.remove().joins()) {
        TABLE.merge(transaction, List.of(new Row(next.checkout())));
      } else {
        Sql.update(transaction, "DELETE FROM joined_draws WHERE number = ?", next.checkout());
      }
    }
  }
}
