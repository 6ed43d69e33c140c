package toystore.sales.order.feed;

import java.util.List;
import toystore.internal.message.Found;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.protocol.api.FeedEvent;
import toystore.replica.Replica;
import toystore.sales.message.SalesCalls;

/** The endpoints of an order replica for the feed. */
public record OrderFeedRoutes(Replica<OrderLog> replica, FeedGaps gaps, JournalReads reads) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes.serve(SalesCalls.EVENTS, reads.handler(this::events));
  }

  private Found<List<FeedEvent>> events(SalesCalls.FeedPage page, CallContext call) {
    String after = page.after();
    int limit = page.limit();
    call.requireCheap(() -> FeedReader.bytes(replica.state(), after, limit));
    FeedReader feed = new FeedReader(replica.state(), gaps, after);
    List<FeedEvent> events = feed.next(limit);
    return new Found<>(events, feed.id());
  }
}
