package toystore.order.log.recovery;

import java.io.IOException;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.replica.MissedStateFetcher;
import toystore.replica.PeerReader;

/**
 * Requests from another member the orders that this replica missed. A replica does this if the
 * leader has deleted the log entries that the replica needs next. The cost is proportional to what
 * the replica missed.
 *
 * <p>The replica checks each page against its running hash, and continues after an interruption.
 * Meanwhile it has orders from beyond its position, and treats their entries as duplicates.
 */
public record OrderCatchUp(PeerReader peers)
    implements MissedStateFetcher.Source<OrderPage.Key, OrderPage> {
  public static final String PATH = "/missed";

  /** The response to a request for everything that follows what a replica has. */
  public static byte[] page(OrderLog log, OrderPage.Key known) {
    return OrderPageCodec.encode(log.missedAfter(known, MissedStateFetcher.PAGE_ROWS));
  }

  @Override
  public OrderPage fetch(String member, OrderPage.Key known) throws IOException {
    String query =
        "?from=" + known.orders() + "&archived=" + known.archived() + "&journal=" + known.records();
    return OrderPageCodec.decode(peers.get(member, PATH + query));
  }
}
