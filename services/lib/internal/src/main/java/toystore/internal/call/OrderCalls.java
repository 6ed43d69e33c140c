package toystore.internal.call;

import static toystore.db.log.tls.PeerRole.CATALOG;
import static toystore.db.log.tls.PeerRole.FRONTEND;
import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Call.Option.LEADER_ONLY;
import static toystore.internal.call.Encoding.cbor;
import static toystore.internal.call.Encoding.encodedCbor;
import static toystore.internal.call.Encoding.encodedJson;
import static toystore.internal.call.Encoding.json;
import static toystore.internal.http.InputLimits.DEFAULT_LIMIT;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call.Nothing;
import toystore.internal.http.Data;
import toystore.internal.http.InputLimits;
import toystore.internal.http.LostPeriod;
import toystore.internal.http.ShortOrder;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.OrderHead;
import toystore.internal.message.OrderHistory;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.message.TokenMessages;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.token.TokenChange;
import toystore.protocol.api.Order;
import toystore.protocol.api.Restore;

/** The calls that the core of an order replica answers. */
public final class OrderCalls {
  /** The largest number of orders in one answer. */
  public static final int MAX_ROWS = 2_000;

  public record OrderNumber(long number) {}

  /**
   * Asks for one order. Only the full view has the two additions.
   *
   * @param buyers whether to add the checkout, the customer and the reference
   * @param cancelled whether to add the cancelled units
   */
  public record OneOrder(long number, boolean buyers, boolean cancelled) {}

  /**
   * Asks for consecutive orders, with the additions of {@link OneOrder}.
   *
   * @param after null to begin with the first order that is not archived
   * @param newest if it is not 0, asks for so many of the newest orders instead
   */
  public record OrderRange(
      @Nullable Long after,
      @IfAbsent(DEFAULT_LIMIT) int limit,
      int newest,
      boolean buyers,
      boolean cancelled) {
    public OrderRange {
      InputLimits.checkLimit(newest == 0 ? limit : newest, MAX_ROWS);
    }
  }

  /** Asks for the rows of the order log that follow an order number. */
  public record Rows(@IfAbsent(-1) long after, @IfAbsent(DEFAULT_LIMIT) int limit) {
    public Rows {
      InputLimits.checkLimit(limit, MAX_ROWS);
    }
  }

  /** Asks for the records of the journal from this number on. */
  public record Records(long from) {}

  /** Asks for the hashes after so many orders and records, or with -1 for the present ones. */
  public record HashPosition(@IfAbsent(-1) long orders, long records) {
    public static final HashPosition NOW = new HashPosition(-1, 0);
  }

  /** The orders from the number {@code from} up to, but not including, the number {@code end}. */
  public record ArchiveRange(long from, long end) {}

  /**
   * Asks to drop the orders before the number {@code end}.
   *
   * @param hash the running hash that the archive has for the last of them
   */
  public record ArchiveEnd(long end, String hash) {}

  /** The leader places a batch of purchases. */
  public static final Call<PurchaseRequest.Batch, PurchaseRequest.Answers> PURCHASES =
      Call.message(
          "/purchases",
          PurchaseRequest.Batch.class,
          PurchaseRequest.Answers.class,
          FRONTEND,
          LEADER_ONLY);

  /** The leader decides the holds whose outcome the catalog does not know. */
  public static final Call<Hold.InDoubtBatch, Hold.Report> RESOLUTIONS =
      Call.message(
          "/resolutions", Hold.InDoubtBatch.class, Hold.Report.class, CATALOG, LEADER_ONLY);

  /**
   * The leader lists committed orders with their holds, so that the catalog can check its stock.
   */
  public static final Call<OrdersSince, OrdersSince.Page> ORDERS_SINCE =
      Call.message(
          "/orders-since", OrdersSince.class, OrdersSince.Page.class, CATALOG, LEADER_ONLY);

  /** The leader tells the catalog which units the journal has reserved, sold or returned. */
  public static final Call<StockMove.Since, StockMove.Page> STOCK_MOVES =
      Call.message(
          "/stock-moves", StockMove.Since.class, StockMove.Page.class, CATALOG, LEADER_ONLY);

  public static final Call<OneOrder, Encoded<Data<ShortOrder>>> ORDER =
      Call.get("/orders/{number}", OneOrder.class, encodedJson(), BATCHED);

  public static final Call<OneOrder, Encoded<Data<Order>>> FULL_ORDER =
      Call.get("/full/orders/{number}", OneOrder.class, encodedJson(), BATCHED);

  public static final Call<OrderRange, Encoded<Data<List<ShortOrder>>>> ORDERS =
      Call.get("/orders", OrderRange.class, encodedJson(), BATCHED);

  public static final Call<OrderRange, Encoded<Data<List<Order>>>> FULL_ORDERS =
      Call.get("/full/orders", OrderRange.class, encodedJson(), BATCHED);

  /** The restores and the accepted losses of the store, oldest first. */
  public static final Call<Nothing, Restore[]> RESTORES =
      Call.get("/restores", json(Restore[].class));

  public static final Call<Nothing, LostPeriod[]> LOST_PERIODS =
      Call.get("/lost-periods", json(LostPeriod[].class));

  /** The leader tells where an order came from. An order that its answer lacks does not exist. */
  public static final Call<OrderNumber, OrderHistory> ORIGIN =
      Call.get("/origins/{number}", OrderNumber.class, json(OrderHistory.class), LEADER_ONLY);

  /** The leader tells where the orders and the journal end. */
  public static final Call<Nothing, OrderHead> HEAD =
      Call.get("/head", json(OrderHead.class), LEADER_ONLY);

  /** Like {@link #HEAD}, but the answer can be a little old, so the leader needs no barrier. */
  public static final Call<Nothing, OrderHead> GLANCE_AT_HEAD = HEAD.at("/head?glance");

  /** The leader commits a fence, which is an entry of the log at which replicas are compared. */
  public static final Call<Nothing, LoggedOrder.Fence> FENCE =
      Call.post("/fence", Nothing.class, json(LoggedOrder.Fence.class), LEADER_ONLY);

  // From here to ARCHIVED, a replica answers with the rows that it has now, even if it lags behind.
  // Replicas are compared and copied with these calls.

  public static final Call<Rows, LoggedOrder.Page> LOG =
      Call.get("/log", Rows.class, json(LoggedOrder.Page.class));

  /** Like {@link #LOG}, but equal rows give equal bytes. */
  public static final Call<Rows, Encoded<List<LoggedOrder>>> STORED_LOG =
      Call.get("/log?view=stored", Rows.class, encodedCbor());

  public static final Call<OrderNumber, OrderHistory> HISTORY =
      Call.get("/log/{number}", OrderNumber.class, json(OrderHistory.class));

  public static final Call<Records, JournalRecord.Page> JOURNAL =
      Call.get("/journal", Records.class, cbor(JournalRecord.Page.class));

  /** Like {@link #JOURNAL}, but the replica does not decode the records that it has in H2. */
  public static final Call<Records, Encoded<JournalRecord.Page>> STORED_JOURNAL =
      Call.get("/journal?view=stored", Records.class, encodedCbor());

  public static final Call<HashPosition, ReplicaHashes> HASHES =
      Call.get("/hashes", HashPosition.class, json(ReplicaHashes.class));

  public static final Call<Nothing, ArchivedOrders> ARCHIVED =
      Call.get("/archive", json(ArchivedOrders.class));

  /** The leader names the first order of a range that must stay in the store, if there is one. */
  public static final Call<ArchiveRange, ArchivedOrders.Needed[]> FIRST_NEEDED =
      Call.post(
          "/archive/check", ArchiveRange.class, json(ArchivedOrders.Needed[].class), LEADER_ONLY);

  /** The leader drops archived orders, and answers with the number of all dropped orders. */
  public static final Call<ArchiveEnd, Long> DROP_ARCHIVED =
      Call.post("/archive", ArchiveEnd.class, json(Long.class), LEADER_ONLY);

  /** The leader tells whether the store has stopped its sales. */
  public static final Call<Nothing, WentBack.State> LOSS_STATE =
      Call.get("/going-back", json(WentBack.State.class), LEADER_ONLY);

  /** The leader stops the sales of a store that has gone back, or resumes them. */
  public static final Call<WentBack.Report, WentBack.State> REPORT_LOSS =
      Call.post(
          "/going-back", json(WentBack.Report.class), json(WentBack.State.class), LEADER_ONLY);

  public static final Call<TokenMessages.Poll, TokenMessages.Answer> POLL_TOKENS =
      Call.message(
          "/door-token-polls",
          TokenMessages.Poll.class,
          TokenMessages.Answer.class,
          FRONTEND,
          LEADER_ONLY);

  /**
   * Until the log has taken the tokens over, each replica refuses this call and {@link
   * #CHANGE_TOKENS} with {@link RefusedCallException#NOT_UPGRADED}, even without a leader.
   * Afterwards only the leader answers them.
   */
  public static final Call<Nothing, TokenMessages.Listing> TOKENS =
      Call.get("/tokens", json(TokenMessages.Listing.class));

  public static final Call<TokenChange, TokenMessages.Changed> CHANGE_TOKENS =
      Call.post("/tokens", json(TokenChange.class), json(TokenMessages.Changed.class));

  private OrderCalls() {}
}
