package toystore.lab.check;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.Cancellation;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;

/**
 * Compares the answers that simulated shoppers received with the events of the feed. It checks that
 * a checkout gets all its lines or none, that no customer exceeds a limit, and that each checkout
 * has one final outcome (promises P9 and P10 in docs/internals/correctness.md).
 *
 * <p>The ledger ignores the events that other clients of the store cause. It identifies a basket by
 * its field {@code reference} and a cancellation by its field {@code reason}, so the shoppers must
 * give these fields unique values.
 */
public final class CheckoutLedger {
  /**
   * The tolerance of the check that a checkout does not expire before its deadline. The store
   * measures the deadline with two clocks, the log time and a monotonic clock. Both count whole
   * milliseconds, so rounding can make a checkout expire slightly early.
   */
  private static final long ROUNDING_NANOS = 5_000_000;

  /**
   * The tolerance of the check that a checkout does not expire too soon after its turn. The store
   * computes the deadline from the log time, but this ledger computes it from the time of the
   * turn's event in the feed. The two can differ, because the current leader takes an event's time
   * from its own wall clock, slightly after it has read the log time.
   */
  private static final long TURN_TOLERANCE_MS = 1_000;

  /**
   * The record of one basket: the request, the answers that its shopper received, and its state in
   * the feed.
   */
  private static final class Entry {
    final Basket basket;
    long deadlineNanos;

    /**
     * The earliest time at which a checkout that has waited in a queue may expire, in epoch
     * milliseconds. This is the time of its turn in the feed plus the duration of its reservation.
     * An extension never makes the expiry earlier.
     */
    long turnEndsMs;

    /** The units whose cancellation the store has acknowledged. */
    int cancelled;

    boolean refused;
    boolean wasReserved;
    Checkout.@Nullable State told;
    @Nullable Checkout answer;
    @Nullable Checkout inFeed;

    Entry(Basket basket) {
      this.basket = basket;
      this.deadlineNanos = System.nanoTime() + duration().toNanos();
    }

    Duration duration() {
      return Duration.ofSeconds(requireNonNullElse(basket.expiresIn(), Basket.DEFAULT_SECONDS));
    }
  }

  /**
   * The totals of the feed's events for the baskets of this ledger.
   *
   * @param events the number of events of each type
   * @param confirmedLate the number of checkouts that were confirmed after they had expired
   * @param sold the ordered units, less the units that cancellations have returned
   * @param mostPerCustomer the most units of one product that a customer has ever had
   */
  public record Totals(
      Map<String, Long> events,
      long confirmedLate,
      long reserved,
      long sold,
      long mostPerCustomer) {
    public long count(String type) {
      return events.getOrDefault(type, 0L);
    }

    public String text() {
      return "checkouts: reserved "
          + count("checkout.reserved")
          + ", confirmed "
          + count("checkout.confirmed")
          + " ("
          + confirmedLate
          + " late), released "
          + count("checkout.released")
          + ", expired "
          + count("checkout.expired")
          + "; cancellations: "
          + count(FeedEvent.ORDER_CANCELLED);
    }
  }

  private final Violations violations;
  private final Map<String, Long> limits;
  private final Map<String, Entry> baskets = new HashMap<>();
  private final Map<Long, Checkout.Line> pendingOrders = new HashMap<>();
  private final Map<Long, Order> orders = new HashMap<>();
  private final Map<List<String>, Long> unitsOfCustomers = new HashMap<>();
  private final Set<Cancellation> cancellationsTold = new HashSet<>();
  private final Set<Cancellation> cancellationsInFeed = new HashSet<>();
  private final Map<String, Long> events = new TreeMap<>();
  private long confirmedLate;
  private long reserved;
  private long sold;
  private long mostPerCustomer;

  /**
   * Creates an empty ledger.
   *
   * @param limits the most units that one customer may have, by product name. Products without a
   *     limit are absent
   */
  public CheckoutLedger(Violations violations, Map<String, Long> limits) {
    this.violations = violations;
    this.limits = Map.copyOf(limits);
  }

  /** Records a basket. The shopper calls this method before it sends the basket. */
  synchronized void requested(Basket basket) {
    baskets.put(basket.reference(), new Entry(basket));
  }

  /**
   * Records that the store refused a basket. The feed must never contain a checkout for this
   * basket. Call this method only if the request was not retried, because an earlier attempt could
   * still create the checkout.
   */
  synchronized void refused(Basket basket) {
    requireNonNull(baskets.get(basket.reference())).refused = true;
  }

  private Entry entry(Checkout checkout) {
    return requireNonNull(baskets.get(checkout.reference()));
  }

  /** Records the checkout that the store returned in a successful answer. */
  synchronized void told(Checkout checkout) {
    Entry entry = entry(checkout);
    require(
        entry.answer == null || entry.answer.id().equals(checkout.id()),
        checkout,
        "has the key of another checkout");
    entry.answer = checkout;
    if (checkout.state() == Checkout.State.CONFIRMED
        || checkout.state() == Checkout.State.RELEASED) {
      toldEnd(checkout, checkout.state());
    }
  }

  /**
   * Records the final state of a checkout, as a successful answer or a refusal reported it. All
   * answers must report the same final state.
   */
  synchronized void toldEnd(Checkout checkout, Checkout.State end) {
    Entry entry = entry(checkout);
    require(
        entry.told == null || entry.told == end,
        checkout,
        "was said to be " + entry.told + " and " + end);
    entry.told = end;
  }

  /**
   * Records that a reservation was extended. It must last at least until {@code deadlineNanos},
   * which is a value of {@link System#nanoTime}.
   */
  synchronized void extended(Checkout checkout, long deadlineNanos) {
    entry(checkout).deadlineNanos = deadlineNanos;
  }

  /**
   * Records a cancellation that the store has acknowledged. The cancellation must refer to the
   * order that was created from the checkout's first line.
   */
  synchronized void toldCancelled(Checkout checkout, Refund made) {
    cancellationsTold.add(units(made));
    entry(checkout).cancelled += made.quantity();
  }

  /**
   * Returns a checker for reads of this checkout that begin after this call. Such reads must
   * reflect all answers that have been recorded so far.
   */
  synchronized CheckoutReadChecker readChecker(Checkout checkout) {
    Entry entry = entry(checkout);
    return new CheckoutReadChecker(
        violations, requireNonNull(entry.answer), entry.told, entry.cancelled);
  }

  /** Returns the fields of a refund that must be equal in the answer and in the feed's event. */
  private static Cancellation units(Refund made) {
    return new Cancellation(
        made.orderNumber(), made.quantity(), made.restock(), made.reason(), made.remaining());
  }

  /** Checks the next event of the feed. */
  synchronized void saw(FeedEvent event) {
    switch (event.data()) {
      case Checkout checkout when baskets.containsKey(checkout.reference()) -> {
        if (event.time() != null) {
          checkTurn(checkout, Instant.parse(event.time()).toEpochMilli());
        }
        changed(event.type(), checkout);
      }
      case Order order when baskets.containsKey(order.reference()) -> {
        if (!new Checkout.Line(
                order.name(), order.quantity(), order.unitPrice(), order.number(), order.proof())
            .equals(pendingOrders.remove(order.number()))) {
          violations.add("order " + order.number() + " is no line of a confirmed checkout");
        }
        orders.put(order.number(), order);
        sold += order.quantity();
      }
      case Refund made when orders.containsKey(made.orderNumber()) -> {
        Order order = requireNonNull(orders.get(made.orderNumber()));
        if (!cancellationsInFeed.add(units(made)) || made.remaining() < 0) {
          violations.add("order " + order.number() + " has returned units twice");
        }
        count(order.customer(), order.name(), -made.quantity());
        sold -= made.restock() ? made.quantity() : 0;
      }
      default -> {
        return;
      }
    }
    events.merge(event.type(), 1L, Long::sum);
  }

  /**
   * Checks that a checkout that has waited in a queue does not expire early. The duration of its
   * reservation is measured from its turn, and not from its request.
   */
  private void checkTurn(Checkout now, long timeMs) {
    Entry entry = entry(now);
    if (now.state() == Checkout.State.RESERVED
        && entry.inFeed != null
        && entry.inFeed.state() == Checkout.State.WAITING) {
      entry.turnEndsMs = timeMs + entry.duration().toMillis();
    } else if (now.state() == Checkout.State.EXPIRED) {
      // The event's time can be earlier than the real expiry: the expiry takes effect only when its
      // entry reaches the order log, and the entry may be delayed after it got its timestamp. To
      // avoid a false violation, check the latest time at which the expiry can have happened, which
      // is the current time.
      long latestMs = Math.max(timeMs, System.currentTimeMillis());
      require(
          latestMs + TURN_TOLERANCE_MS >= entry.turnEndsMs,
          now,
          "has expired too soon after its turn");
    }
  }

  private void changed(String type, Checkout now) {
    Entry entry = entry(now);
    Checkout.State before = entry.inFeed == null ? null : entry.inFeed.state();
    boolean late = before == Checkout.State.EXPIRED && now.state() == Checkout.State.CONFIRMED;
    boolean waited = before == Checkout.State.WAITING;
    require(
        switch (type) {
          case "checkout.waiting" -> before == null;
          case "checkout.reserved" -> before == null || waited;
          case "checkout.released", "checkout.expired" ->
              before == Checkout.State.RESERVED || waited;
          default -> before == Checkout.State.RESERVED || (late && entry.wasReserved);
        },
        now,
        "has the event " + type + " in the state " + before);
    require(Venue.lines(now).equals(entry.basket.lines()), now, "has other lines than its basket");
    require(
        now.state() != Checkout.State.EXPIRED
            || waited
            || System.nanoTime() + ROUNDING_NANOS - entry.deadlineNanos >= 0,
        now,
        "has expired before its deadline");
    entry.inFeed = now;
    entry.wasReserved |= now.state() == Checkout.State.RESERVED;
    confirmedLate += late ? 1 : 0;
    int opened =
        (now.state() == Checkout.State.RESERVED ? 1 : 0)
            - (before == Checkout.State.RESERVED ? 1 : 0);
    int taken = opened + (now.state() == Checkout.State.CONFIRMED ? 1 : 0);
    for (Checkout.Line line : now.lines()) {
      reserved += (long) opened * line.quantity();
      count(now.customer(), line.name(), taken * line.quantity());
      Long number = line.orderNumber();
      if (number != null) {
        pendingOrders.put(number, line);
      }
    }
  }

  private void count(@Nullable String customer, String product, int units) {
    long has =
        unitsOfCustomers.merge(List.of(String.valueOf(customer), product), (long) units, Long::sum);
    mostPerCustomer = Math.max(mostPerCustomer, has);
    if (units > 0 && has > limits.getOrDefault(product, Long.MAX_VALUE)) {
      violations.add(customer + " has " + has + " of " + product + ", more than the limit");
    }
  }

  /**
   * Compares all recorded answers with the feed. Call this method after the shoppers have ended and
   * the feed has been read to its end.
   */
  synchronized void finish() {
    for (Entry entry : baskets.values()) {
      if (entry.inFeed != null) {
        require(!entry.refused, entry.inFeed, "is in the feed although its basket was refused");
      }
      Checkout answer = entry.answer;
      if (answer != null) {
        Checkout now = entry.inFeed;
        if (now == null || !now.id().equals(answer.id())) {
          violations.addLoss("checkout " + answer.id() + " is lost");
        } else {
          require(
              entry.told == null
                  ? now.state() == Checkout.State.RESERVED || now.state() == Checkout.State.EXPIRED
                  : entry.told == now.state(),
              now,
              "is " + now.state() + ", but its shopper was told " + entry.told);
          require(
              answer.state() != Checkout.State.CONFIRMED || answer.equals(now),
              now,
              "has other orders than its shopper was told");
        }
      }
    }
    pendingOrders
        .keySet()
        .forEach(
            number -> violations.addLoss("order " + number + " of a confirmed checkout is lost"));
    if (!cancellationsInFeed.equals(cancellationsTold)) {
      violations.add(
          "the "
              + cancellationsInFeed.size()
              + " cancellations in the feed are not the "
              + cancellationsTold.size()
              + " that were answered");
    }
  }

  private void require(boolean holds, Checkout checkout, String otherwise) {
    if (!holds) {
      violations.add("checkout " + checkout.id() + " " + otherwise);
    }
  }

  public synchronized Totals totals() {
    return new Totals(new TreeMap<>(events), confirmedLate, reserved, sold, mostPerCustomer);
  }
}
