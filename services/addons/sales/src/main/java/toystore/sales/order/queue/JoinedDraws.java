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
 * The H2 table of the checkouts that take part in a queue's draw (its random ordering) although
 * they arrived after the pool had opened. This happens if a checkout is added between the opening
 * and the draw, while other checkouts in the queue await that draw (see {@link
 * WaitingRoom#joinsDraw}). Only a leader of release 1.1.0 adds checkouts in that interval.
 *
 * <p>A restarting replica needs the table, because it cannot tell whether other checkouts were
 * awaiting the draw when a checkout arrived. Those other checkouts may have left the queue since
 * then, and the replica reads only the records of the checkouts that still wait.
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

  /**
   * Returns the numbers of the checkouts in the H2 table from {@code first} to {@code last}, both
   * inclusive.
   */
  Set<Long> between(long first, long last) {
    return journal.read(c -> TABLE.select(c, "WHERE number BETWEEN ? AND ?", first, last)).stream()
        .map(Row::number)
        .collect(Collectors.toSet());
  }

  /**
   * Remembers a change of the table until the journal record with the number {@code record} is
   * written to H2. The checkout is added if {@code joins} is true. Otherwise it is removed, because
   * that record shows that it has not joined the draw after all.
   */
  void note(long record, long checkout, boolean joins) {
    unwritten.add(new Change(record, checkout, joins));
  }

  /**
   * Writes the pending changes that belong to the journal records up to and including {@code last},
   * the last record of this transaction.
   */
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
