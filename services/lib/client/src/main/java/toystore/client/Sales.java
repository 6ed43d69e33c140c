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
 * Checkouts, pools, refunds, the feed and the reports; see {@link ToyStore#sales}.
 *
 * <p>Each method repeats its request until a front end answers or the time limit has passed. It
 * throws a {@link StoreException} if the store refuses ({@link StoreException#refusal}) or does not
 * answer. Without an answer, a write may still happen: repeat it, with the same key if it has one.
 * A text that cannot be sent exactly causes an {@link UnsendableTextException}. Thread-safe.
 */
public final class Sales {
  private final Calls calls;

  Sales(Calls calls) {
    this.calls = calls;
  }

  /**
   * Takes all lines of a basket or none, once for each key. A basket that may wait can also get a
   * place in a queue; see {@link #awaitTurn}.
   *
   * @throws UndecidedPurchaseException if the basket is confirmed at once, and the outcome is not
   *     known
   */
  public Checkout create(Basket basket, String key) throws InterruptedException {
    return Calls.required(basket).confirm()
        ? calls.buy("/checkouts", basket, null, key, one(Checkout.class))
        : calls.write("/checkouts", basket, null, key, one(Checkout.class));
  }

  /** Reads a checkout. The status is 404 if the store has none with this id. */
  public Checkout checkout(String id) throws InterruptedException {
    return calls.get(checkoutPath(id), one(Checkout.class));
  }

  static String checkoutPath(String id) {
    return Calls.below("/checkouts", id, "the id of a checkout");
  }

  /**
   * Reads a checkout until it no longer waits, or until the time is up. The further back it is, the
   * less often this method asks. A store that fails after the first answer only delays it.
   *
   * @return the checkout as it was last read: reserved if it has its turn, released or expired if
   *     it has lost its place, and waiting if the time is up. It then keeps its place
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

  /** A random pause, so that those who entered together do not ask together. */
  private static Duration pauseBehind(@Nullable Long ahead) {
    long ms = ahead == null ? 2_000 : Math.clamp(10 * ahead, 400, 5_000);
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(ms / 2, ms));
  }

  /**
   * Places the orders of a checkout. A refusal is final, so the payment can then be refunded. Only
   * the reason {@code waiting} is not: that checkout has not had its turn yet.
   *
   * @param retryIfExpired whether an expired checkout takes its units again, if it can
   */
  public Checkout confirm(String id, boolean retryIfExpired) throws InterruptedException {
    var body = Map.of("if_expired", retryIfExpired ? "retry" : "refuse");
    return calls.post(checkoutPath(id) + "/confirm", body, one(Checkout.class));
  }

  /** Ends a checkout without orders, and gives its units or its place in the queue back. */
  public Checkout release(String id) throws InterruptedException {
    return calls.post(checkoutPath(id) + "/release", Map.of(), one(Checkout.class));
  }

  /** Keeps a reservation for at least this many seconds from now, within 24 hours in all. */
  public Checkout extend(String id, int seconds, String key) throws InterruptedException {
    var body = Map.of("expires_in", seconds);
    return calls.write(checkoutPath(id) + "/extend", body, null, key, one(Checkout.class));
  }

  /** Lists checkouts, oldest first. It needs a customer, a reference, or a state. */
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
   * Takes back unused units of an order and refunds their value, once for each key. {@link
   * Tickets#refund} has further choices.
   *
   * @param proof that of the order; see {@link Tickets}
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

  /** Tickets, the door, exchanges, and refunds of chosen tickets or amounts. */
  public Tickets tickets() {
    return new Tickets(calls);
  }

  /**
   * The next orders that took units of a pool, whatever their products use now.
   *
   * @param after the {@link Page#next} of the previous page, or the number of the last archived
   *     order, or null to begin with order 0
   */
  public Page<Order> ordersOfPool(String pool, @Nullable String after) throws InterruptedException {
    return calls.get(query("/reports/orders", "pool", pool, "after", after), page(Order.class));
  }

  /**
   * The next orders, with how each was paid and what is refunded of it.
   *
   * @param after as for {@link #ordersOfPool}
   */
  public Page<Order> ordersWithPayments(@Nullable String after) throws InterruptedException {
    return calls.get(query("/reports/orders", "after", after), page(Order.class));
  }

  /** The currency and the time zone of the store. */
  public Seller seller() throws InterruptedException {
    return calls.get("/seller", one(Seller.class));
  }

  /** Reads a pool. The status is 404 if the store has none with this name. */
  public Pool pool(String name) throws InterruptedException {
    return calls.get(poolPath(name), one(Pool.class));
  }

  private static String poolPath(String name) {
    return Calls.below("/pools", name, "the name of a pool");
  }

  /** All pools that are not retired, in the order of the catalog. */
  public List<Pool> pools() throws InterruptedException {
    return calls.all("/pools", Pool.class);
  }

  /** The pools of a show. */
  public List<Pool> poolsOf(String group) throws InterruptedException {
    return calls.all(query("/pools", "group", group), Pool.class);
  }

  /**
   * Works on the call-off of a pool for a few seconds. Repeat the call with {@link
   * CallOffRequest#after} until its result is {@link CallOff#done}. Needs the role {@code operate}.
   */
  public CallOff callOff(String pool, CallOffRequest request) throws InterruptedException {
    return calls.post(poolPath(pool) + "/call-off", request, one(CallOff.class));
  }

  /**
   * A reader of the feed, which has every change of checkouts, orders and tickets.
   *
   * @param after the id of the last event that the caller has, or null for the beginning
   */
  public Feed feed(@Nullable String after) {
    return new Feed(calls, after);
  }

  /** The place after the newest event, from which {@link #feed} reads only new ones. */
  public String endOfFeed() throws InterruptedException {
    return requireNonNull(calls.get("/events?after=now", page(JsonNode.class)).next());
  }

  /** As {@link #report(SalesQuery)}, for the days of the store's zone. */
  public List<SalesRow> report(SalesQuery.By by, @Nullable LocalDate from, @Nullable LocalDate to)
      throws InterruptedException {
    return report(new SalesQuery(by, from, to, zone()));
  }

  /**
   * The report of sales, in the order of day and name.
   *
   * @throws ReportRangeException if the range reaches into archived orders, or has too many rows
   */
  public List<SalesRow> report(SalesQuery range) throws InterruptedException {
    String path = "/reports/sales";
    for (Map.Entry<String, String> parameter : range.parameters().entrySet()) {
      path = query(path, parameter.getKey(), parameter.getValue());
    }
    return calls.report(path, SalesRow.class);
  }

  /**
   * The next sales, refunds and payouts behind the report of these days, oldest first.
   *
   * @param after the {@link Page#next} of the previous page, or null
   */
  public Page<Booking> bookings(SalesQuery range, @Nullable String after)
      throws InterruptedException {
    String days = query("/reports/bookings", "from", range.from(), "to", range.to());
    String zone = range.parameters().get("zone");
    return calls.get(query(days, "zone", zone, "after", after), page(Booking.class));
  }

  /** As {@link #takings(LocalDate, ZoneId)}, for a day of the store's zone. */
  public List<Takings> takings(LocalDate day) throws InterruptedException {
    return takings(day, zone());
  }

  /**
   * The money of one day for each label of {@code paid_by}, and then that of the shop.
   *
   * @throws ReportRangeException if the day has archived orders
   */
  public List<Takings> takings(LocalDate day, ZoneId zone) throws InterruptedException {
    String name = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    return calls.report(query("/reports/takings", "day", day, "zone", name), Takings.class);
  }

  /** The time zone of the store, in which its days begin and end. */
  public ZoneId zone() throws InterruptedException {
    return ZoneId.of(requireNonNullElse(seller().zone(), "UTC"));
  }
}
