package toystore.order.loss;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.stored.journal.WentBack;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestBody;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.replica.Replica;

/**
 * The endpoints with which toyctl stops the sales of a store that has gone back, or resumes them.
 */
public record LossRoutes(Replica<OrderLog> replica, OrderProposer proposer, Duration timeout) {
  private static final System.Logger LOG = System.getLogger(LossRoutes.class.getName());
  private static final int MAX_BODY_BYTES = 1_024;

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .get(WentBack.PATH, replica.readGuard().leaderOnly(this::state))
        .post(WentBack.PATH, replica.readGuard().leaderOnly(this::note));
  }

  private void state(ServerRequest request, ServerResponse response) throws InterruptedException {
    replica.readGuard().awaitAllCommitted(timeout);
    ApiResponses.sendJson(request, response, replica.state().journal().goingBack());
  }

  private void note(ServerRequest request, ServerResponse response) throws Exception {
    WentBack.Report report;
    try {
      report = Json.fromJson(RequestBody.readJson(request, MAX_BODY_BYTES), WentBack.Report.class);
    } catch (IOException e) {
      throw new ApiException(400, "the body is not the report of a loss", e);
    }
    proposer.noteLoss(report);
    LOG.log(
        Level.WARNING, proposer.stopsSales() ? WentBack.WHY : "an operator has accepted a loss");
    state(request, response);
  }
}
