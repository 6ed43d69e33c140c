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

/**
 * The calls that an order replica answers, except those for checkouts, tickets, reports and the
 * feed, which {@code SalesCalls} declares.
 */
public final class OrderCalls {
  /** The largest number of orders in one answer. */
  public static final int MAX_ROWS = 2_000;

  public record OrderNumber(long number) {}

  /**
   * Asks for one order. The two flags take effect only with {@link #FULL_ORDER}.
   *
   * @param buyers whether the answer includes the order's checkout, customer and reference
   * @param cancelled whether the answer includes the order's cancelled units
   */
  public record OneOrder(long number, boolean buyers, boolean cancelled) {}

  /**
   * Asks for consecutive orders. The two flags mean the same as in {@link OneOrder}.
   *
   * @param after the number of the last order before the range, or null to begin with the first
   *     order that is not archived
   * @param newest if it is not 0, asks for this many of the newest orders instead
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

  /** Asks for the stored rows of the orders whose numbers are greater than {@code after}. */
  public record Rows(@IfAbsent(-1) long after, @IfAbsent(DEFAULT_LIMIT) int limit) {
    public Rows {
      InputLimits.checkLimit(limit, MAX_ROWS);
    }
  }

  /** Asks for the records of the journal from this number on. */
  public record Records(long from) {}

  /**
   * Asks for the running hashes that a replica had when it contained exactly {@code orders} orders
   * and {@code records} journal records. If {@code orders} is -1, asks for the replica's newest
   * hashes.
   */
  public record HashPosition(@IfAbsent(-1) long orders, long records) {
    public static final HashPosition NOW = new HashPosition(-1, 0);
  }

  /** The orders from the number {@code from} up to, but not including, the number {@code end}. */
  public record ArchiveRange(long from, long end) {}

  /**
   * Asks to drop the archived orders before the number {@code end}.
   *
   * @param hash the running hash of the last of these orders, as the archive has it
   */
  public record ArchiveEnd(long end, String hash) {}

  /** Asks the order leader to decide a batch of purchases, and to place their orders. */
  public static final Call<PurchaseRequest.Batch, PurchaseRequest.Answers> PURCHASES =
      Call.message(
          "/purchases",
          PurchaseRequest.Batch.class,
          PurchaseRequest.Answers.class,
          FRONTEND,
          LEADER_ONLY);

  /** Asks the order leader to decide the holds whose outcome the catalog does not know. */
  public static final Call<Hold.InDoubtBatch, Hold.Report> RESOLUTIONS =
      Call.message(
          "/resolutions", Hold.InDoubtBatch.class, Hold.Report.class, CATALOG, LEADER_ONLY);

  /**
   * Asks the order leader for committed orders with their holds, so that the catalog can check its
   * stock.
   */
  public static final Call<OrdersSince, OrdersSince.Page> ORDERS_SINCE =
      Call.message(
          "/orders-since", OrdersSince.class, OrdersSince.Page.class, CATALOG, LEADER_ONLY);

  /**
   * Asks the order leader which units the journal's records have reserved, sold or returned. The
   * catalog applies these changes to its stock.
   */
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

  /**
   * Asks for the store's restores, and for the losses of data that an operator has accepted, oldest
   * first.
   */
  public static final Call<Nothing, Restore[]> RESTORES =
      Call.get("/restores", json(Restore[].class));

  public static final Call<Nothing, LostPeriod[]> LOST_PERIODS =
      Call.get("/lost-periods", json(LostPeriod[].class));

  /**
   * Asks the order leader which Raft entry placed an order, and which replica was the leader then.
   * If the answer contains no order, the order does not exist.
   */
  public static final Call<OrderNumber, OrderHistory> ORIGIN =
      Call.get("/origins/{number}", OrderNumber.class, json(OrderHistory.class), LEADER_ONLY);

  /**
   * Asks the order leader how many orders and journal records there are, and for the running hashes
   * of the last order and the last record.
   */
  public static final Call<Nothing, OrderHead> HEAD =
      Call.get("/head", json(OrderHead.class), LEADER_ONLY);

  /**
   * Like {@link #HEAD}, for a caller that accepts a slightly stale answer. The leader skips the
   * read barrier that would confirm its leadership.
   */
  public static final Call<Nothing, OrderHead> UNCONFIRMED_HEAD = HEAD.at("/head?glance");

  /**
   * Asks the order leader to commit a fence: an entry of the Raft log at which the replicas are
   * compared.
   */
  public static final Call<Nothing, LoggedOrder.Fence> FENCE =
      Call.post("/fence", Nothing.class, json(LoggedOrder.Fence.class), LEADER_ONLY);

  // A replica answers the calls from LOG to ARCHIVED from its own rows, even if it lags behind the
  // leader. These calls are used to compare and to copy replicas.

  public static final Call<Rows, LoggedOrder.Page> LOG =
      Call.get("/log", Rows.class, json(LoggedOrder.Page.class));

  /**
   * Like {@link #LOG}, but the answer contains only the rows, in CBOR. Replicas with equal rows
   * therefore answer with equal bytes.
   */
  public static final Call<Rows, Encoded<List<LoggedOrder>>> STORED_LOG =
      Call.get("/log?view=stored", Rows.class, encodedCbor());

  public static final Call<OrderNumber, OrderHistory> HISTORY =
      Call.get("/log/{number}", OrderNumber.class, json(OrderHistory.class));

  public static final Call<Records, JournalRecord.Page> JOURNAL =
      Call.get("/journal", Records.class, cbor(JournalRecord.Page.class));

  /**
   * Like {@link #JOURNAL}, but the replica sends the records from its H2 file as they are stored,
   * without decoding them.
   */
  public static final Call<Records, Encoded<JournalRecord.Page>> STORED_JOURNAL =
      Call.get("/journal?view=stored", Records.class, encodedCbor());

  public static final Call<HashPosition, ReplicaHashes> HASHES =
      Call.get("/hashes", HashPosition.class, json(ReplicaHashes.class));

  public static final Call<Nothing, ArchivedOrders> ARCHIVED =
      Call.get("/archive", json(ArchivedOrders.class));

  /**
   * Asks the order leader for the first order in a range that must not be archived. The answer is
   * an array with that order, or an empty array.
   */
  public static final Call<ArchiveRange, ArchivedOrders.Needed[]> FIRST_NEEDED =
      Call.post(
          "/archive/check", ArchiveRange.class, json(ArchivedOrders.Needed[].class), LEADER_ONLY);

  /**
   * Asks the order leader to drop archived orders from the store. The answer is the total number of
   * orders that have been dropped so far.
   */
  public static final Call<ArchiveEnd, Long> DROP_ARCHIVED =
      Call.post("/archive", ArchiveEnd.class, json(Long.class), LEADER_ONLY);

  /** Asks the order leader whether the store has stopped its sales because it was rolled back. */
  public static final Call<Nothing, WentBack.State> LOSS_STATE =
      Call.get("/going-back", json(WentBack.State.class), LEADER_ONLY);

  /**
   * Tells the order leader that the store was rolled back, so that it stops the sales. If the
   * report says that the operator accepts the loss, the leader resumes the sales.
   */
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
   * Asks for the list of the access tokens.
   *
   * <p>A store first keeps its tokens in a file on each host, and later moves them into the order
   * log. While the tokens are still in the files, each replica refuses this call and {@link
   * #CHANGE_TOKENS} with {@link RefusedCallException#NOT_UPGRADED}, even if the group has no
   * leader. Once the tokens are in the order log, only the leader answers the two calls.
   */
  public static final Call<Nothing, TokenMessages.Listing> TOKENS =
      Call.get("/tokens", json(TokenMessages.Listing.class));

  public static final Call<TokenChange, TokenMessages.Changed> CHANGE_TOKENS =
      Call.post("/tokens", json(TokenChange.class), json(TokenMessages.Changed.class));

  private OrderCalls() {}
}
