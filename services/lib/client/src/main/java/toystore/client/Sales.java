package toystore.client;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static toystore.client.Calls.one;
import static toystore.client.Calls.page;
import static toystore.client.Calls.query;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.TimeLimit;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Booking;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffRequest;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Order;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Refund;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Seller;
import toystore.protocol.api.Takings;
import toystore.protocol.api.UnsendableTextException;

/**
 * The client's methods for checkouts, pools, refunds, the feed and the reports; see {@link
 * ToyStore#sales}. Thread-safe.
 *
 * <p>Each method retries its request until a front end answers or the time limit has passed. It
 * throws a {@link StoreException} if the store refuses the request ({@link StoreException#refusal})
 * or does not answer. A string that cannot be transmitted unchanged causes an {@link
 * UnsendableTextException}.
 *
 * <p>A write that got no answer may still take effect, so repeat it. If the method has a parameter
 * {@code key}, repeat it with the same key. This is the idempotency key: the store executes a write
 * at most once for each key.
 */
public final class Sales {
  private final Calls calls;

  Sales(Calls calls) {
    this.calls = calls;
  }

  /**
   * Creates a checkout, which reserves either all lines of the basket or none. If the basket allows
   * waiting, the checkout may join a queue instead; see {@link #awaitTurn}.
   *
   * @throws UndecidedPurchaseException if the basket asks to be confirmed at once, and the outcome
   *     is not known
   */
  public Checkout create(Basket basket, String key) throws InterruptedException {
    return Calls.required(basket).confirm()
        ? calls.buy("/checkouts", basket, null, key, one(Checkout.class))
        : calls.write("/checkouts", basket, null, key, one(Checkout.class));
  }

  /** Reads a checkout. Fails with status 404 if no checkout has this id. */
  public Checkout checkout(String id) throws InterruptedException {
    return calls.get(checkoutPath(id), one(Checkout.class));
  }

  static String checkoutPath(String id) {
    return Calls.below("/checkouts", id, "the id of a checkout");
  }

  /**
   * Polls a checkout until it has left its queue, or until {@code longest} has passed. The further
   * back the checkout is in the queue, the less often this method polls. After the first successful
   * read, temporary failures of the store are retried and not thrown.
   *
   * @return the checkout as it was last read. It is reserved if it has got its turn, and released
   *     or expired if it has dropped out of the queue. It is still waiting if the time is up, and
   *     then keeps its position in the queue
   */
  public Checkout awaitTurn(String id, Duration longest) throws InterruptedException {
    TimeLimit end = TimeLimit.of(longest);
    Checkout checkout = checkout(id);
    while (checkout.state() == Checkout.State.WAITING) {
      calls.pause(end.atMost(pauseBehind(checkout.ahead())));
      if (end.left().isZero()) {
        break;
      }
      try {
        checkout = new Sales(calls.within(end.atMost(calls.timeLimit()))).checkout(id);
      } catch (StoreException e) {
        if (!e.temporary() || !calls.pause(Duration.ZERO)) {
          throw e;
        }
      }
    }
    return checkout;
  }

  /**
   * Returns the pause before the next poll, which grows with the number of checkouts ahead. It is
   * random, so that buyers who joined the queue together do not poll together.
   */
  private static Duration pauseBehind(@Nullable Long ahead) {
    long ms = ahead == null ? 2_000 : Math.clamp(10 * ahead, 400, 5_000);
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(ms / 2, ms));
  }

  /**
   * Confirms a checkout, which places its orders. If the store refuses, the refusal is final, so
   * the caller can refund the payment. Only a refusal with the reason {@code waiting} is not final:
   * it means that the checkout is still in its queue.
   *
   * @param retryIfExpired whether the store tries to get the units again if the checkout has
   *     expired
   */
  public Checkout confirm(String id, boolean retryIfExpired) throws InterruptedException {
    var body = Map.of("if_expired", retryIfExpired ? "retry" : "refuse");
    return calls.post(checkoutPath(id) + "/confirm", body, one(Checkout.class));
  }

  /**
   * Ends a checkout without placing orders. The checkout gives back its reserved units, or leaves
   * its queue.
   */
  public Checkout release(String id) throws InterruptedException {
    return calls.post(checkoutPath(id) + "/release", Map.of(), one(Checkout.class));
  }

  /**
   * Extends a reservation so that it lasts at least this many seconds from now. A reservation lasts
   * at most 24 hours in total.
   */
  public Checkout extend(String id, int seconds, String key) throws InterruptedException {
    var body = Map.of("expires_in", seconds);
    return calls.write(checkoutPath(id) + "/extend", body, null, key, one(Checkout.class));
  }

  /**
   * Lists checkouts, oldest first. At least one of {@code customer}, {@code reference} and {@code
   * state} must be given.
   */
  public Page<Checkout> checkouts(
      @Nullable String customer,
      @Nullable String reference,
      Checkout.@Nullable State state,
      @Nullable String after,
      int limit)
      throws InterruptedException {
    String list = query("/checkouts", "customer", customer, "reference", reference, "state", state);
    return calls.get(query(list, "after", after, "limit", limit), page(Checkout.class));
  }

  /**
   * Cancels units of an order, and refunds their value. Only units whose tickets have not been used
   * can be cancelled. {@link Tickets#refund} has more options.
   *
   * @param proof the order's proof, from the answer to the sale; see {@link Tickets}
   * @param restock whether the units can be bought again
   */
  public Refund cancel(
      long order,
      @Nullable String proof,
      int quantity,
      boolean restock,
      @Nullable String reason,
      String key)
      throws InterruptedException {
    var body = Calls.given("quantity", quantity, "restock", restock, "reason", reason);
    String path = "/orders/" + order + "/cancellations";
    return calls.write(path, body, proof, key, one(Refund.class));
  }

  /**
   * Returns the client's methods for tickets, admissions, exchanges, and refunds of specific
   * tickets or amounts.
   */
  public Tickets tickets() {
    return new Tickets(calls);
  }

  /**
   * Reads a page of the orders that took units from a pool when they were placed, even if their
   * products use other pools now.
   *
   * @param after the {@link Page#next} of the previous page. For the first page, pass null to begin
   *     with order 0. If old orders are archived, pass the number of the last archived order
   *     instead
   */
  public Page<Order> ordersOfPool(String pool, @Nullable String after) throws InterruptedException {
    return calls.get(query("/reports/orders", "pool", pool, "after", after), page(Order.class));
  }

  /**
   * Reads a page of orders. Each order includes how it was paid and how much of it has been
   * refunded.
   *
   * @param after as for {@link #ordersOfPool}
   */
  public Page<Order> ordersWithPayments(@Nullable String after) throws InterruptedException {
    return calls.get(query("/reports/orders", "after", after), page(Order.class));
  }

  /** Returns the currency and the time zone of the store. */
  public Seller seller() throws InterruptedException {
    return calls.get("/seller", one(Seller.class));
  }

  /** Reads a pool. Fails with status 404 if no pool has this name. */
  public Pool pool(String name) throws InterruptedException {
    return calls.get(poolPath(name), one(Pool.class));
  }

  private static String poolPath(String name) {
    return Calls.below("/pools", name, "the name of a pool");
  }

  /** Returns all pools that are not retired, in the order in which the catalog lists them. */
  public List<Pool> pools() throws InterruptedException {
    return calls.all("/pools", Pool.class);
  }

  /** Returns the pools of a show, which are those with this value in their field {@code group}. */
  public List<Pool> poolsOf(String group) throws InterruptedException {
    return calls.all(query("/pools", "group", group), Pool.class);
  }

  /**
   * Starts or continues the call-off of a pool, which closes the pool and refunds its orders. One
   * call does a few seconds of this work. Repeat the call with {@link CallOffRequest#after} until
   * the result is {@link CallOff#done}. Needs the role {@code operate}.
   */
  public CallOff callOff(String pool, CallOffRequest request) throws InterruptedException {
    return calls.post(poolPath(pool) + "/call-off", request, one(CallOff.class));
  }

  /**
   * Returns a reader of the feed, which lists every change of checkouts, orders and tickets.
   *
   * @param after the id of the last event that the caller has, or null for the beginning
   */
  public Feed feed(@Nullable String after) {
    return new Feed(calls, after);
  }

  /**
   * Returns the cursor after the newest event. Pass it to {@link #feed} to read only new events.
   */
  public String endOfFeed() throws InterruptedException {
    return requireNonNull(calls.get("/events?after=now", page(JsonNode.class)).next());
  }

  /** Like {@link #report(SalesQuery)}, with days in the store's time zone. */
  public List<SalesRow> report(SalesQuery.By by, @Nullable LocalDate from, @Nullable LocalDate to)
      throws InterruptedException {
    return report(new SalesQuery(by, from, to, zone()));
  }

  /**
   * Returns the sales report, sorted by day and name.
   *
   * @throws ReportRangeException if the range includes archived orders, or the report would have
   *     too many rows
   */
  public List<SalesRow> report(SalesQuery range) throws InterruptedException {
    String path = "/reports/sales";
    for (Map.Entry<String, String> parameter : range.parameters().entrySet()) {
      path = query(path, parameter.getKey(), parameter.getValue());
    }
    return calls.report(path, SalesRow.class);
  }

  /**
   * Reads a page of the individual sales, refunds and payouts that make up the report for these
   * days, oldest first.
   *
   * @param after the {@link Page#next} of the previous page, or null for the first page
   */
  public Page<Booking> bookings(SalesQuery range, @Nullable String after)
      throws InterruptedException {
    String days = query("/reports/bookings", "from", range.from(), "to", range.to());
    String zone = range.parameters().get("zone");
    return calls.get(query(days, "zone", zone, "after", after), page(Booking.class));
  }

  /** Like {@link #takings(LocalDate, ZoneId)}, for a day in the store's time zone. */
  public List<Takings> takings(LocalDate day) throws InterruptedException {
    return takings(day, zone());
  }

  /**
   * Returns the money that was received and refunded on one day. The list has one row for each
   * payment method that staff have recorded in {@code paid_by}, followed by one row for the
   * payments through the online shop.
   *
   * @throws ReportRangeException if the day has archived orders
   */
  public List<Takings> takings(LocalDate day, ZoneId zone) throws InterruptedException {
    String name = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    return calls.report(query("/reports/takings", "day", day, "zone", name), Takings.class);
  }

  /** Returns the time zone of the store, in which its days begin and end. */
  public ZoneId zone() throws InterruptedException {
    return ZoneId.of(requireNonNullElse(seller().zone(), "UTC"));
  }
}
