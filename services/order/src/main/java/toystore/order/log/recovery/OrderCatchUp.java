package toystore.order.log.recovery;

import java.io.IOException;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.call.Encoding;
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
  /** How many orders, archived orders and records of the journal the caller has. */
  public record Known(long from, long archived, long journal) {}

  public static final Call<Known, OrderPage> CALL =
      Call.get(
              "/missed",
              Known.class,
              new Encoding<>(
                  "application/octet-stream", OrderPageCodec::encode, OrderPageCodec::decode))
          .onlyFor(PeerRole.ORDER);

  /** The next page of what follows the rows that a replica has. */
  public static OrderPage page(OrderLog log, Known known) {
    var key = new OrderPage.Key(known.archived(), known.from(), known.journal());
    return log.missedAfter(key, MissedStateFetcher.PAGE_ROWS);
  }

  @Override
  public OrderPage fetch(String member, OrderPage.Key key) throws IOException {
    return peers.ask(member, CALL.with(new Known(key.orders(), key.archived(), key.records())));
  }
}
