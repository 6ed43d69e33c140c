package toystore.sales.message;

import static toystore.db.log.tls.PeerRole.FRONTEND;
import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Call.Option.LEADER_ONLY;
import static toystore.internal.call.Encoding.cbor;
import static toystore.internal.call.Encoding.encodedJson;
import static toystore.internal.http.InputLimits.DEFAULT_LIMIT;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.Encoded;
import toystore.internal.call.IfAbsent;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ReportParameters;
import toystore.internal.id.OrderProof;
import toystore.internal.message.Found;
import toystore.internal.message.RevenuePage;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Booking;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Payout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.Ticket;

/** The calls that front ends make to the order replicas for the sales add-on. */
public final class SalesCalls {
  /** The maximum number of orders that one {@link SearchStep} returns. */
  public static final int MAX_SEARCHED = 1_000;

  public record CheckoutId(UUID id) {}

  public record CheckoutSearch(
      @Nullable String customer,
      @Nullable String reference,
      @Nullable String state,
      @Nullable String after,
      @IfAbsent(DEFAULT_LIMIT) int limit) {
    public CheckoutSearch {
      InputLimits.checkLimit(limit, FeedEvent.MAX_PAGE);
    }
  }

  public record TicketsOfCheckout(
      UUID id, @Nullable String after, @IfAbsent(DEFAULT_LIMIT) int limit) {
    public TicketsOfCheckout {
      InputLimits.checkLimit(limit, Ticket.MAX_PAGE);
    }
  }

  /**
   * Asks for a page of the tickets of an order.
   *
   * @param proof the client's proof of the order, or {@link OrderProof#NONE} if the client sent
   *     none. It is null only in a call from a front end of release 2.0.0
   */
  public record TicketsOfOrder(
      long number,
      @Nullable String proof,
      @Nullable String after,
      @IfAbsent(DEFAULT_LIMIT) int limit) {
    public TicketsOfOrder {
      InputLimits.checkLimit(limit, Ticket.MAX_PAGE);
    }
  }

  public record Code(String code) {}

  /**
   * Asks for the number of admissions at a door. {@code at} is the name of the pool or product at
   * whose entrance the tickets are admitted.
   */
  public record Door(String at) {}

  public record OrderNumbers(List<Long> orders) {}

  public record CancelledUnits(long orderNumber, long quantity) {}

  public record CancellationsOfOrder(
      long number, @IfAbsent(-1) long after, @IfAbsent(FeedEvent.MAX_PAGE) int limit) {
    public CancellationsOfOrder {
      InputLimits.checkLimit(limit, FeedEvent.MAX_PAGE);
    }
  }

  public record FeedPage(@Nullable String after, @IfAbsent(DEFAULT_LIMIT) int limit) {
    public FeedPage {
      InputLimits.checkLimit(limit, FeedEvent.MAX_PAGE);
    }
  }

  /**
   * Asks for the next part of a search for orders. The search filters by product, by pool, or by
   * both.
   */
  public record SearchStep(
      @Nullable String product,
      @Nullable String pool,
      @IfAbsent(-1) long after,
      @IfAbsent(MAX_SEARCHED) int limit) {
    public SearchStep {
      InputLimits.checkLimit(limit, MAX_SEARCHED);
    }
  }

  /**
   * Asks for the sales per minute since the time {@code sinceMs}. If that time is null, it asks for
   * the sales after the order with the number {@code after}.
   */
  public record MinutesFrom(@Nullable Long sinceMs, @IfAbsent(-1) long after) {}

  public record Minute(String minute, long sold, BigDecimal revenue) {
    public Minute plus(long units, BigDecimal paid) {
      return new Minute(minute, sold + units, revenue.add(paid));
    }
  }

  public record Minutes(List<Minute> minutes, long after, boolean more) {}

  /**
   * Asks for the page of a report that begins at the cursor {@code after}, where the previous page
   * ended.
   */
  public record ReportPage(
      @Nullable String by,
      @Nullable String from,
      @Nullable String to,
      @Nullable String zone,
      @Nullable String after) {
    public static ReportPage of(SalesQuery query, @Nullable String after) {
      Map<String, String> text = query.parameters();
      return new ReportPage(
          text.get("by"), text.get("from"), text.get("to"), text.get("zone"), after);
    }

    public SalesQuery query() {
      return ReportParameters.parse(by, from, to, zone);
    }
  }

  /** Asks the order leader to decide a batch of checkouts, cancellations and exchanges. */
  public static final Call<CheckoutRequest.Batch, CheckoutAnswer.Batch> CHECKOUT_REQUESTS =
      Call.message(
          "/season-requests",
          CheckoutRequest.Batch.class,
          CheckoutAnswer.Batch.class,
          FRONTEND,
          LEADER_ONLY);

  public static final Call<TicketRequest.Batch, TicketAnswer.Batch> TICKET_REQUESTS =
      Call.message(
          "/ticket-requests",
          TicketRequest.Batch.class,
          TicketAnswer.Batch.class,
          FRONTEND,
          LEADER_ONLY);

  public static final Call<CallOffMessage, CallOff> CALL_OFF =
      Call.message("/call-off", CallOffMessage.class, CallOff.class, FRONTEND, LEADER_ONLY);

  public static final Call<PayoutMessage, PayoutMessage.Answer> PAY_OUT =
      Call.message(
          "/payouts", PayoutMessage.class, PayoutMessage.Answer.class, FRONTEND, LEADER_ONLY);

  /**
   * Like {@link #PAY_OUT}, but with a proof of the order. It is a separate call because the leader
   * writes the {@link PayoutMessage} to the Raft log, and the proof must not be stored there.
   */
  public static final Call<PayoutMessage.Proven, PayoutMessage.Answer> PAY_OUT_WITH_PROOF =
      Call.message(
          "/proven/payouts",
          PayoutMessage.Proven.class,
          PayoutMessage.Answer.class,
          FRONTEND,
          LEADER_ONLY);

  public static final Call<CheckoutId, Encoded<Found<Checkout>>> CHECKOUT =
      read("/checkouts/{id}", CheckoutId.class);

  public static final Call<CheckoutSearch, Encoded<Found<List<Checkout>>>> CHECKOUTS =
      read("/checkouts", CheckoutSearch.class);

  public static final Call<TicketsOfCheckout, Encoded<Found<List<Ticket>>>> CHECKOUT_TICKETS =
      read("/checkouts/{id}/tickets", TicketsOfCheckout.class);

  public static final Call<TicketsOfOrder, Encoded<Found<List<Ticket>>>> ORDER_TICKETS =
      read("/orders/{number}/tickets", TicketsOfOrder.class);

  public static final Call<Code, Encoded<Found<Ticket>>> TICKET =
      read("/tickets/{code}", Code.class);

  public static final Call<Door, Encoded<Found<AdmissionCount>>> ADMISSIONS =
      read("/admissions", Door.class);

  public static final Call<OrderNumbers, Encoded<Found<List<CancelledUnits>>>> CANCELLED_UNITS =
      read("/cancelled-units", OrderNumbers.class);

  public static final Call<CancellationsOfOrder, Encoded<Found<List<Refund>>>> CANCELLATIONS =
      read("/all/orders/{number}/cancellations", CancellationsOfOrder.class);

  public static final Call<OrderCalls.OrderNumber, Encoded<Found<Payout.Account>>> PAYOUTS =
      read("/orders/{number}/payouts", OrderCalls.OrderNumber.class);

  public static final Call<FeedPage, Encoded<Found<List<FeedEvent>>>> EVENTS =
      read("/all/events", FeedPage.class);

  public static final Call<SearchStep, Encoded<Found<List<Order>>>> SEARCH_ORDERS =
      read("/reports/orders", SearchStep.class);

  /**
   * Like {@link #SEARCH_ORDERS}, but finds only the orders for which staff still owe the buyer a
   * refund.
   */
  public static final Call<SearchStep, Encoded<Found<List<Order>>>> SEARCH_OWED_ORDERS =
      SEARCH_ORDERS.at("/owed-orders");

  public static final Call<MinutesFrom, Encoded<Found<Minutes>>> MINUTES =
      read("/reports/minutes", MinutesFrom.class);

  public static final Call<ReportPage, Encoded<Found<List<Booking>>>> BOOKINGS =
      read("/reports/bookings", ReportPage.class);

  public static final Call<ReportPage, RevenuePage> SALES =
      Call.get("/sales-pages", ReportPage.class, cbor(RevenuePage.class));

  /**
   * Like {@link #SALES}, but groups the money by means of payment instead of by product. In the
   * answer, the name of each line is a payment label such as "cash". The name is empty for the
   * shop's online payments.
   */
  public static final Call<ReportPage, RevenuePage> TAKINGS = SALES.at("/takings-pages");

  private SalesCalls() {}

  /**
   * Declares a call that reads data for a client. Any replica can answer it, once it has applied
   * all committed log entries.
   */
  private static <Q extends Record, T> Call<Q, Encoded<Found<T>>> read(
      String path, Class<Q> request) {
    return Call.get(path, request, encodedJson(), BATCHED);
  }
}
