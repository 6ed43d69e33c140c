package toystore.sales.order.feed;

import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import toystore.node.http.CheapRead;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LevelUpgrade;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.message.FeatureLevel;
import toystore.replica.Replica;

/** The endpoints of an order replica for the feed. */
public record OrderFeedRoutes(
    Replica<OrderLog> replica, FeedGaps gaps, JournalReads reads, LevelUpgrade upgrade) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .get(ApiPaths.EVENTS, reads.handler(request -> events(request, FeedView.PLAIN)))
        .get(CheckoutPaths.FULL + ApiPaths.EVENTS, reads.handler(this::fullEvents))
        .get(CheckoutPaths.ALL + ApiPaths.EVENTS, reads.handler(this::allEvents));
  }

  /** During an upgrade all replicas refuse, so the answer does not depend on which one is asked. */
  private JournalReads.Found fullEvents(ServerRequest request) throws InterruptedException {
    upgrade.require(FeatureLevel.POOLS);
    return events(request, FeedView.FULL);
  }

  private JournalReads.Found allEvents(ServerRequest request) throws InterruptedException {
    upgrade.require(FeatureLevel.TICKETS);
    return events(request, FeedView.ALL);
  }

  private JournalReads.Found events(ServerRequest request, FeedView view) {
    String after = RequestParameters.text(request, "after");
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE);
    CheapRead.check(request, () -> FeedReader.bytes(replica.state(), view, after, limit));
    FeedReader feed = new FeedReader(replica.state(), gaps, view, after);
    List<FeedEvent> events = feed.next(limit);
    return new JournalReads.Found(events, feed.id());
  }
}
