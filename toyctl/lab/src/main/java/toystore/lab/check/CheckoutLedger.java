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
 * Compares what shoppers were told with the feed (promises P9 and P10). It passes over the events
 * of other clients. Each basket has a reference of its own, and each cancellation a reason of its
 * own.
 */
public final class CheckoutLedger {
  /** Two clocks that count whole milliseconds measure one deadline. */
  private static final long ROUNDING_NANOS = 5_000_000;

  /** The time of an event is read a moment after the log's time, and by whoever leads. */
  private static final long TURN_TOLERANCE_MS = 1_000;

  /** One basket: what was asked and told, and its state in the feed. */
  private static final class Entry {
    final Basket basket;
    long deadlineNanos;

    /** The time of its turn in the full feed plus its duration. No extension shortens that. */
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
   * What the feed says about the baskets of this ledger.
   *
   * @param events the number of events of each type
   * @param confirmedLate the checkouts that were confirmed after they had expired
   * @param sold the ordered units, less those that cancellations have returned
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
  private final Map<Long, Checkout.Line> promised = new HashMap<>();
  private final Map<Long, Order> orders = new HashMap<>();
  private final Map<List<String>, Long> unitsOfCustomers = new HashMap<>();
  private final Set<Cancellation> cancellationsTold = new HashSet<>();
  private final Set<Cancellation> cancellationsInFeed = new HashSet<>();
  private final Map<String, Long> events = new TreeMap<>();
  private long confirmedLate;
  private long reserved;
  private long sold;
  private long mostPerCustomer;

  /** Takes the limit of each product that has one. */
  public CheckoutLedger(Violations violations, Map<String, Long> limits) {
    this.violations = violations;
    this.limits = Map.copyOf(limits);
  }

  /** Notes a basket before it is sent. */
  synchronized void requested(Basket basket) {
    baskets.put(basket.reference(), new Entry(basket));
  }

  /** Notes that the only request for a basket was refused. The feed must never show it. */
  synchronized void refused(Basket basket) {
    requireNonNull(baskets.get(basket.reference())).refused = true;
  }

  private Entry entry(Checkout checkout) {
    return requireNonNull(baskets.get(checkout.reference()));
  }

  /** Notes a successful answer. */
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

  /** Notes the final outcome that an answer has named. */
  synchronized void toldEnd(Checkout checkout, Checkout.State end) {
    Entry entry = entry(checkout);
    require(
        entry.told == null || entry.told == end,
        checkout,
        "was said to be " + entry.told + " and " + end);
    entry.told = end;
  }

  /** Notes that a reservation lasts at least until this value of {@link System#nanoTime}. */
  synchronized void extended(Checkout checkout, long deadlineNanos) {
    entry(checkout).deadlineNanos = deadlineNanos;
  }

  /** Notes the answer to a cancellation of the first order of a checkout. */
  synchronized void toldCancelled(Checkout checkout, Refund made) {
    cancellationsTold.add(units(made));
    entry(checkout).cancelled += made.quantity();
  }

  /** Returns the checker for reads that begin after all answers about this checkout so far. */
  synchronized CheckoutReadChecker readChecker(Checkout checkout) {
    Entry entry = entry(checkout);
    return new CheckoutReadChecker(
        violations, requireNonNull(entry.answer), entry.told, entry.cancelled);
  }

  /** What the answer and the event of a refund have in common. */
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
            .equals(promised.remove(order.number()))) {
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

  /** The reservation of a checkout that has waited counts from its turn. */
  private void checkTurn(Checkout now, long timeMs) {
    Entry entry = entry(now);
    if (now.state() == Checkout.State.RESERVED
        && entry.inFeed != null
        && entry.inFeed.state() == Checkout.State.WAITING) {
      entry.turnEndsMs = timeMs + entry.duration().toMillis();
    } else if (now.state() == Checkout.State.EXPIRED) {
      // An entry that stalls on its way to the log is decided later than its time says.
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
        promised.put(number, line);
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

  /** Compares all answers with the feed, once the shoppers have ended and the feed is read. */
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
    promised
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
