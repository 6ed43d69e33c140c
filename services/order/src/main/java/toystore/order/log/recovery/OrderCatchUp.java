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
 * Fetches the orders that this replica missed from another member. A replica does this if the
 * leader has already deleted the Raft log entries that the replica needs next. The cost is
 * proportional to the amount of missed data.
 *
 * <p>The replica checks each page against its running hash, and resumes an interrupted catch-up
 * where it stopped. Until the catch-up ends, the replica has orders from entries that it has not
 * applied yet. If it applies such an entry, it treats the purchases in it as duplicates.
 */
public record OrderCatchUp(PeerReader peers)
    implements MissedStateFetcher.Source<OrderPage.Key, OrderPage> {
  /**
   * The request for a page, which says how much the calling replica already has.
   *
   * @param from the number of its orders, archived or not
   * @param archived the number of its archived orders
   * @param journal the number of its journal records
   */
  public record Known(long from, long archived, long journal) {}

  public static final Call<Known, OrderPage> CALL =
      Call.get(
              "/missed",
              Known.class,
              new Encoding<>(
                  "application/octet-stream", OrderPageCodec::encode, OrderPageCodec::decode))
          .onlyFor(PeerRole.ORDER);

  /** Returns the next page of the orders and journal records that the calling replica lacks. */
  public static OrderPage page(OrderLog log, Known known) {
    var key = new OrderPage.Key(known.archived(), known.from(), known.journal());
    return log.missedAfter(key, MissedStateFetcher.PAGE_ROWS);
  }

  @Override
  public OrderPage fetch(String member, OrderPage.Key key) throws IOException {
    return peers.ask(member, CALL.with(new Known(key.orders(), key.archived(), key.records())));
  }
}
