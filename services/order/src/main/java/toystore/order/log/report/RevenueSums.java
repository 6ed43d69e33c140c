package toystore.order.log.report;

import java.sql.Connection;
import java.sql.SQLException;
import toystore.db.storage.Database;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The precomputed sums for revenue reports in a replica's H2 file: the ordered units from the table
 * of orders, and the cancelled units from the journal.
 */
public record RevenueSums(TableSums orders, TableSums journal) {
  public static RevenueSums open(Database database) {
    return new RevenueSums(TableSums.ofOrders(database), TableSums.ofJournal(database));
  }

  public void add(Connection transaction, LoggedOrder order) throws SQLException {
    orders.add(transaction, order.number(), counter -> counter.count(order));
  }

  public void add(Connection transaction, JournalRecord record) throws SQLException {
    journal.add(transaction, record.number(), counter -> counter.count(record));
  }
}
