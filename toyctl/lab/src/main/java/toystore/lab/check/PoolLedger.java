package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;

/**
 * Checks the sale of a {@link Venue} against the feed: no pool is oversold, no units are taken
 * while the sale is not open, and the queue is served in a fair order (promises P12 and P13 in
 * docs/internals/correctness.md). The queue belongs to one of the venue's pools, the <em>hall</em>.
 * This ledger also notifies waiting shoppers of their turns. A separate {@link CheckoutLedger}
 * checks the state changes of each checkout.
 *
 * <p>A sale can open and close several times. The ledger divides the time into <em>periods</em>,
 * which are numbered from 0. A period contains one opening, and ends when the ledger records the
 * following close. A request belongs to the period in which it was sent, and must not take units
 * before the opening of that period.
 *
 * <p>The nodes must run on the same machine as this ledger, because it compares the times of their
 * events with the local clock.
 */
public final class PoolLedger {
  /**
   * The totals of the pools that have a queue, according to the feed.
   *
   * @param drawn the number of checkouts that took part in a draw, which puts the waiting checkouts
   *     into a random order at an opening
   * @param entered the number of checkouts that have entered the queue
   * @param turns the number of checkouts that have waited and then got their turn
   * @param waiting the number of checkouts that are still in the queue
   * @param mostPerCustomer the most units of one pool with a queue that a customer has ever had
   * @param refusals the number of refused baskets for each reason
   */
  public record Totals(
      long draws,
      long drawn,
      long entered,
      long turns,
      long waiting,
      long reserved,
      long sold,
      long mostPerCustomer,
      Map<String, Long> refusals) {
    static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, Map.of());

    Totals plus(Totals other) {
      Map<String, Long> all = new TreeMap<>(refusals);
      other.refusals.forEach((reason, count) -> all.merge(reason, count, Long::sum));
      return new Totals(
          draws + other.draws,
          drawn + other.drawn,
          entered + other.entered,
          turns + other.turns,
          waiting + other.waiting,
          reserved + other.reserved,
          sold + other.sold,
          Math.max(mostPerCustomer, other.mostPerCustomer),
          all);
    }

    public String text() {
      return String.format(
          Locale.ROOT,
          "queues: entered %d, turns %d, left without a turn %d; draws: %d, of %d entries\nrefused baskets: %s",
          entered,
          turns,
          entered - turns - waiting,
          draws,
          drawn,
          TicketLedger.inWords(refusals));
    }
  }

  private static final class Period {
    long opensAtMs = Long.MAX_VALUE;

    /** The seats that were added to the hall before the opening of this period. */
    long restocked;

    /**
     * The deadline by which all checkouts of this period must have left the queue. It is null until
     * the sale closes.
     */
    @Nullable Deadline emptyBy;
  }

  private static final class Visit {
    final int period;
    final CompletableFuture<Checkout> afterWaiting = new CompletableFuture<>();
    int periodOfPayment;
    Checkout.@Nullable State state;
    @Nullable Long ahead;

    Visit(int period) {
      this.period = period;
    }
  }

  private final Venue venue;
  private final Violations violations;
  private final PoolStock stock;
  private final QueueOrder queue;
  private final List<Period> periods = new ArrayList<>(List.of(new Period()));
  private final Map<String, Visit> visits = new HashMap<>();
  private final Map<Long, Basket.Line> orders = new HashMap<>();
  private final Map<Long, Basket.Line> purchases = new HashMap<>();
  private final Map<String, Long> refusals = new TreeMap<>();
  private long drawn;
  private long entered;
  private long turns;
  private long reserved;

  /** Creates a ledger. The venue's sale must not have opened yet. */
  public PoolLedger(Venue venue, Violations violations) {
    this.venue = venue;
    this.violations = violations;
    this.stock = new PoolStock(venue, violations);
    this.queue = new QueueOrder(stock, violations);
  }

  Venue venue() {
    return venue;
  }

  synchronized int period() {
    return periods.size() - 1;
  }

  /**
   * Records the time of the next opening. Call this method before sending that time to the store.
   */
  synchronized void opensAt(long timeMs) {
    periods.getLast().opensAtMs = timeMs;
  }

  /** Records that a linearizable read has found the sale closed, and begins the next period. */
  synchronized void closed() {
    periods.getLast().emptyBy = Deadline.in(CheckoutChecker.TIME_LIMIT);
    periods.add(new Period());
  }

  /**
   * Records seats that are added to the hall while its sale is closed. They become available at the
   * next opening.
   */
  synchronized void restocked(long units) {
    periods.getLast().restocked += units;
  }

  /** Records a basket and its period. Call this method before sending the basket. */
  synchronized void requested(Basket basket) {
    visits.put(basket.reference(), new Visit(period()));
  }

  /**
   * Records the current period as the earliest period in which a confirm of the checkout can be
   * sent. Call this method before sending the checkout's first confirm.
   *
   * <p>If the checkout expires, a late confirm can take its units again. Like any request, that
   * confirm must not take units before the opening of its period. The ledger uses the period
   * recorded here for this check.
   */
  synchronized void unpaid(Checkout checkout) {
    visit(checkout).periodOfPayment = period();
  }

  synchronized void refused(Refusal.Reason reason) {
    refusals.merge(reason.toString(), 1L, Long::sum);
  }

  /**
   * Checks the queue position in an answer about a waiting checkout. The checkout must have no
   * position before the opening, and the number of checkouts ahead of it must never grow. The
   * requests about one checkout must be sent one after the other.
   */
  synchronized void told(Checkout checkout) {
    if (checkout.state() == Checkout.State.WAITING) {
      Visit visit = visit(checkout);
      Long ahead = checkout.ahead();
      if (visit.ahead != null && (ahead == null || ahead > visit.ahead)) {
        violations.add(
            "checkout " + checkout.id() + " had " + visit.ahead + " ahead, and then " + ahead);
      }
      if (ahead != null && System.currentTimeMillis() < periods.get(visit.period).opensAtMs) {
        violations.add("checkout " + checkout.id() + " has a position before its draw");
      }
      visit.ahead = ahead;
    }
  }

  /**
   * Records an acknowledged purchase. Reports a violation if the opening of the purchase's period
   * still lies in the future.
   *
   * @param period the period in which the purchase was sent
   */
  synchronized void bought(long order, Basket.Line line, int period) {
    purchases.put(order, line);
    requireOpen("order " + order, period, System.currentTimeMillis());
  }

  /**
   * Returns a future that completes when the feed shows that the checkout has left the queue. Its
   * value is the checkout in its new state.
   */
  synchronized CompletableFuture<Checkout> afterWaiting(Checkout checkout) {
    return visit(checkout).afterWaiting;
  }

  /**
   * Returns whether the sale of the checkout's period closed so long ago that the checkout should
   * have left the queue.
   */
  synchronized boolean isOverdue(Checkout checkout) {
    Deadline emptyBy = periods.get(visit(checkout).period).emptyBy;
    return emptyBy != null && emptyBy.passed();
  }

  private Visit visit(Checkout checkout) {
    return requireNonNull(visits.get(checkout.reference()));
  }

  /** Checks the next event of the feed. */
  public synchronized void saw(FeedEvent event) {
    switch (event.data()) {
      case Draw draw when draw.name().equals(venue.hall()) -> drawn(draw, timeMs(event));
      case Checkout checkout when visits.containsKey(checkout.reference()) ->
          changed(checkout, timeMs(event));
      case Order order when venue.tickets().containsKey(order.name()) -> {
        orders.put(order.number(), new Basket.Line(order.name(), order.quantity()));
        if (order.checkout() == null) {
          // An order without a checkout comes from a purchase. Its event does not show in which
          // period the purchase was sent. So check here only that the purchase came after the first
          // opening (period 0). When the buyer gets the answer, bought() checks the purchase
          // against the opening of its real period.
          take(
              "order " + order.number(),
              null,
              order.customer(),
              venue.needs(order.name(), order.quantity()),
              0,
              timeMs(event));
        }
      }
      case Refund made when orders.containsKey(made.orderNumber()) ->
          stock.giveBack(
              venue.needs(made.name(), made.quantity()), made.customer(), made.restock());
      default -> {}
    }
  }

  private static long timeMs(FeedEvent event) {
    return Instant.parse(requireNonNull(event.time())).toEpochMilli();
  }

  private void drawn(Draw draw, long timeMs) {
    Period period = queue.draws() < periods.size() ? periods.get(queue.draws()) : new Period();
    if (timeMs < period.opensAtMs) {
      violations.add(draw.name() + " has a draw without an opening");
    }
    stock.restock(venue.hall(), period.restocked);
    queue.drawn(draw);
    drawn += draw.entries();
  }

  private void changed(Checkout now, long timeMs) {
    Visit visit = visit(now);
    Checkout.State before = visit.state;
    visit.state = now.state();
    Map<String, Long> needs = venue.needs(Venue.lines(now));
    boolean wasReserved = before == Checkout.State.RESERVED;
    switch (now.state()) {
      case WAITING -> {
        queue.entered(now.id(), requireNonNull(now.customer()), needs, visit.period);
        entered++;
      }
      case RESERVED, CONFIRMED -> {
        if (!wasReserved) {
          int period = before == Checkout.State.EXPIRED ? visit.periodOfPayment : visit.period;
          take("checkout " + now.id(), now.id(), now.customer(), needs, period, timeMs);
        }
      }
      case RELEASED, EXPIRED ->
          stock.giveBack(wasReserved ? needs : Map.of(), now.customer(), true);
    }
    boolean isReserved = now.state() == Checkout.State.RESERVED;
    reserved +=
        ((isReserved ? 1 : 0) - (wasReserved ? 1 : 0)) * needs.getOrDefault(venue.hall(), 0L);
    if (before == Checkout.State.WAITING) {
      queue.left(now.id());
      turns += isReserved ? 1 : 0;
      visit.afterWaiting.complete(now);
    }
  }

  private void take(
      String who,
      @Nullable String id,
      @Nullable String customer,
      Map<String, Long> needs,
      int period,
      long timeMs) {
    requireOpen(who, period, timeMs);
    if (needs.containsKey(venue.hall())) {
      queue.served(who, id, needs, period);
    }
    stock.take(needs, customer);
  }

  private void requireOpen(String who, int period, long timeMs) {
    if (timeMs < periods.get(period).opensAtMs) {
      violations.add(
          who
              + " has taken units "
              + (period == 0 ? "before the opening" : "while the sale was closed"));
    }
  }

  /**
   * Checks that the feed contains each acknowledged purchase, and returns the totals. Call this
   * method after the feed has been read to its end.
   */
  public synchronized Totals finish() {
    purchases.forEach((number, line) -> {
      if (!line.equals(orders.get(number))) {
        violations.addLoss("order " + number + " is lost");
      }
    });
    return totals();
  }

  public synchronized Totals totals() {
    return new Totals(
        queue.draws(),
        drawn,
        entered,
        turns,
        queue.length(),
        reserved,
        stock.takenOfHall() - reserved,
        stock.mostPerCustomer(),
        new TreeMap<>(refusals));
  }
}
