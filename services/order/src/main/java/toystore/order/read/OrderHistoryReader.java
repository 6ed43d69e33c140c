package toystore.order.read;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.OrderHistory;
import toystore.internal.message.OrderHistory.Arrival;
import toystore.internal.message.OrderHistory.Way;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.FetchedOrders;
import toystore.order.log.table.OrderRowChange;

/**
 * Reports the origin of an order: the Raft term and the leader under which it was placed, and how
 * and when this replica received it. Each report reads at most one row. A replica creates this
 * object right after it starts.
 *
 * @param node the name of the replica
 * @param logEnd the index of the last entry in the replica's own Raft log when the replica started
 * @param startedAtMs the wall-clock time when the replica started, in milliseconds since 1970
 */
public record OrderHistoryReader(String node, OrderLog log, long logEnd, long startedAtMs) {

  /**
   * Returns the origin of the order with this number.
   *
   * @throws toystore.internal.http.ApiException with status 410 if the order is archived
   */
  public OrderHistory read(long number) {
    long orders = log.head().orders();
    LoggedOrder row = log.lookup().byNumber(number);
    log.lookup().requireKept(number);
    if (row == null) {
      return new OrderHistory(node, orders, null, null, null, null);
    }
    OrderRowChange.TermStarted term = log.terms().of(row.logIndex());
    return new OrderHistory(
        node,
        orders,
        row,
        term == null ? null : term.term(),
        term == null ? null : term.leader(),
        arrival(row));
  }

  private Arrival arrival(LoggedOrder row) {
    String member = fetchedFrom(row.number());
    if (member != null) {
      return new Arrival(Way.FETCHED, null, member);
    }
    // Report the order as STORED if this replica already had it at its start, either in the H2 file
    // or in its own Raft log. In the second case, the replica has only applied the entry again
    // after the start, because the H2 file lacked it.
    return row.number() < log.ordersAtStart() || row.logIndex() <= logEnd
        ? new Arrival(Way.STORED, startedAtMs, null)
        : new Arrival(Way.APPLIED, log.applyTimes().of(row.logIndex()), null);
  }

  private @Nullable String fetchedFrom(long number) {
    return log.fetched().stream()
        .filter(range -> range.first() <= number && number <= range.last())
        .map(FetchedOrders.Range::member)
        .findFirst()
        .orElse(null);
  }
}
