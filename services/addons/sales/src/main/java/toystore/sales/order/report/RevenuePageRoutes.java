package toystore.sales.order.report;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import toystore.client.Deadline;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.node.overload.Bulkhead;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LevelUpgrade;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.checkout.RevenuePage;
import toystore.protocol.message.FeatureLevel;
import toystore.replica.Replica;

/** The endpoint of an order replica for the pages of a report. */
public final class RevenuePageRoutes {
  /** A page ends after this time, long before a front end would ask another replica. */
  private static final Duration WORK = Duration.ofMillis(100);

  private final Replica<OrderLog> replica;
  private final LevelUpgrade upgrade;
  private final Duration timeout;

  /** A page keeps a core and a connection to H2 busy. The others remain for sales. */
  private final Bulkhead pages = new Bulkhead(1, "reports");

  public RevenuePageRoutes(Replica<OrderLog> replica, LevelUpgrade upgrade, Duration timeout) {
    this.upgrade = upgrade;
    this.replica = replica;
    this.timeout = timeout;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .get(CheckoutPaths.SALES, (request, response) -> page(request, response, false))
        .get(CheckoutPaths.TAKINGS, (request, response) -> page(request, response, true));
  }

  private void page(ServerRequest request, ServerResponse response, boolean takings)
      throws Exception {
    SalesQuery query = SalesQuery.parse(name -> RequestParameters.text(request, name));
    String after = RequestParameters.text(request, RevenuePage.AFTER);
    replica.readGuard().admitClient();
    replica.readGuard().awaitAllCommitted(timeout);
    if (takings) {
      upgrade.require(FeatureLevel.SEASONS);
    }
    RevenuePage page =
        pages.run(
            () -> new RevenueScan(replica.state(), query, takings).page(after, Deadline.in(WORK)));
    ApiResponses.sendMessage(request, response, page);
  }
}
