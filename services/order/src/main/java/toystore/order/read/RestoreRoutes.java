package toystore.order.read;

import java.time.Duration;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.http.LostPeriod;
import toystore.internal.stored.order.LoggedOrder;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.order.journal.JournalBook;
import toystore.order.log.OrderLog;
import toystore.protocol.api.Restore;
import toystore.replica.Replica;

/** The endpoints with which an order replica tells of its restores and accepted losses. */
public record RestoreRoutes(Replica<OrderLog> replica, Duration timeout) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.RESTORES, (_, call) -> begun(call).restores().toArray(Restore[]::new))
        .serve(
            OrderCalls.LOST_PERIODS,
            (_, call) ->
                begun(call).losses().stream().map(this::period).toArray(LostPeriod[]::new));
  }

  /** The journal, once it has the time of each restore. */
  private JournalBook begun(CallContext call) throws Exception {
    replica.readGuard().awaitCurrent(call, timeout);
    JournalBook journal = replica.state().journal();
    if (journal.endsWithRestore()) {
      throw ApiException.unavailable("the restored store is starting");
    }
    return journal;
  }

  /** The last order that was kept may be archived. */
  private LostPeriod period(JournalBook.Loss loss) {
    long firstLost = loss.restore().firstOrder();
    long lastOrderMs =
        replica.state().lookup().after(Math.max(-1, firstLost - 2), 1).stream()
            .filter(order -> order.number() < firstLost)
            .mapToLong(LoggedOrder::placedAtMs)
            .sum();
    return new LostPeriod(Math.max(loss.keptMs(), lastOrderMs), loss.restore().timeMs());
  }
}
