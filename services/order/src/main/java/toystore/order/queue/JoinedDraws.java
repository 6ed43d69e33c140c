package toystore.order.queue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import toystore.node.replica.RecordTable;
import toystore.order.journal.Journal;

/**
 * The checkouts that {@linkplain WaitingRoom#joinsDraw have joined a draw} without being logged as
 * early. A start cannot see this in the records of those who still wait, because the checkouts that
 * caused it may have left. Only a leader of release 1.1.0 logs such checkouts.
 */
final class JoinedDraws {
  /** The row with which the script of the table marks a file that has not noted them. */
  private static final long UNKNOWN = -1;

  private record Row(long number) {}

  private static final RecordTable<Row> TABLE = new RecordTable<>("joined_draws", Row.class);

  private final Journal.View journal;
  private final Queue<Row> unwritten = new ConcurrentLinkedQueue<>();
  private volatile boolean known;

  JoinedDraws(Journal.View journal) {
    this.journal = journal;
    this.known = between(UNKNOWN, UNKNOWN).isEmpty();
  }

  /** If this is false, the caller must {@link #add} those of the whole journal. */
  boolean areKnown() {
    return known;
  }

  /** The written numbers in a range, with both ends. */
  Set<Long> between(long first, long last) {
    return journal.read(c -> TABLE.select(c, "WHERE number BETWEEN ? AND ?", first, last)).stream()
        .map(Row::number)
        .collect(Collectors.toSet());
  }

  /** Notes a checkout whose number is higher than all before. */
  void add(long number) {
    unwritten.add(new Row(number));
  }

  /** Writes the checkouts up to the last record of a transaction. */
  void write(Connection transaction, long last) throws SQLException {
    List<Row> rows = new ArrayList<>();
    for (Row next = unwritten.peek();
        next != null && next.number() <= last;
        next = unwritten.peek()) {
      rows.add(unwritten.remove());
    }
    TABLE.merge(transaction, rows);
    if (!known) {
      try (Statement delete = transaction.createStatement()) {
        delete.executeUpdate("DELETE FROM joined_draws WHERE number = " + UNKNOWN);
      }
      known = true;
    }
  }
}
