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

/**
 * The endpoints that list the events in which the store lost changes: its restores, and the
 * rollbacks that an operator has accepted.
 */
public record RestoreRoutes(Replica<OrderLog> replica, Duration timeout) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(
            OrderCalls.RESTORES,
            (_, call) -> currentJournal(call).restores().toArray(Restore[]::new))
        .serve(
            OrderCalls.LOST_PERIODS,
            (_, call) ->
                currentJournal(call).losses().stream()
                    .map(this::period)
                    .toArray(LostPeriod[]::new));
  }

  /**
   * Returns the journal after this replica has applied all committed entries. Throws with status
   * 503 if the store has just been restored and the leader has not yet recorded the time of that
   * restore.
   */
  private JournalBook currentJournal(CallContext call) throws Exception {
    replica.readGuard().awaitCurrent(call, timeout);
    JournalBook journal = replica.state().journal();
    if (journal.endsWithRestore()) {
      throw ApiException.unavailable("the restored store is starting");
    }
    return journal;
  }

  /**
   * Returns the period whose changes were lost. It ends at the restore, or at the acceptance of the
   * loss. It begins at the later of two times: that of the last order before the lost changes, and
   * {@code loss.keptMs()}, which is the time of a surviving journal record. If that order has been
   * archived, its time is unknown, and the record's time is used.
   */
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
