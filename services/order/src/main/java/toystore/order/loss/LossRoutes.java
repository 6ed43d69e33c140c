package toystore.order.loss;

import java.lang.System.Logger.Level;
import java.time.Duration;
import toystore.internal.call.OrderCalls;
import toystore.internal.stored.journal.WentBack;
import toystore.node.http.NodeRoutes;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.replica.Replica;

/**
 * The endpoints with which toyctl reports that the store was rolled back, which stops sales, or
 * that an operator accepts the loss, which resumes sales. A rollback means that the store lacks
 * changes that its backups contain.
 */
public record LossRoutes(Replica<OrderLog> replica, OrderProposer proposer, Duration timeout) {
  private static final System.Logger LOG = System.getLogger(LossRoutes.class.getName());

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.LOSS_STATE, _ -> state())
        .serve(OrderCalls.REPORT_LOSS, this::note);
  }

  private WentBack.State state() throws InterruptedException {
    replica.readGuard().awaitAllCommitted(timeout);
    return replica.state().journal().rollbackState();
  }

  private WentBack.State note(WentBack.Report report) throws Exception {
    proposer.noteLoss(report);
    LOG.log(
        Level.WARNING, proposer.stopsSales() ? WentBack.WHY : "an operator has accepted a loss");
    return state();
  }
}
