package toystore.lab.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.Transport;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.toyctl.cluster.ErrorText;

/**
 * Runs the ticket sales of small shows, one after the other, while nodes fail. Each sale opens
 * twice, and at each opening a draw puts the waiting checkouts into a random order. Each sale has
 * its own pools and ledgers, so memory use does not grow with the length of the run.
 */
public final class RandomEvents implements AutoCloseable {
  private static final int SEATS = 40;
  private static final int CUSTOMERS = 60;
  private static final Duration BETWEEN_VISITORS = Duration.ofMillis(60);

  private final List<String> frontEnds;
  private final Violations violations;
  private final Random random;

  /**
   * Limits the number of visitors (simulated buyers) whose first request is unanswered. While the
   * store is down, this limit delays the start of further visitors. Otherwise they could all arrive
   * during the outage, and miss the sale.
   */
  private final Semaphore unanswered = new Semaphore(4);

  private final Thread thread = Thread.ofVirtual().name("events").unstarted(this::run);
  private volatile boolean selling = true;
  private volatile PoolLedger.Totals totals = PoolLedger.Totals.NONE;

  /** Starts a thread that runs sales until {@link #finish} is called. */
  public RandomEvents(List<String> frontEnds, Violations violations, long seed) {
    this.frontEnds = List.copyOf(frontEnds);
    this.violations = violations;
    this.random = new Random(seed);
    thread.start();
  }

  private void run() {
    try {
      int number = 0;
      do {
        sell(" " + ++number);
      } while (selling);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      violations.add(ErrorText.reason(e));
    }
  }

  /**
   * Returns a venue with two pools: a hall with a queue, and a bus without a queue. The product
   * "Trip" takes a seat in both pools.
   */
  private Venue venue(String suffix) {
    String hall = "Hall" + suffix;
    String bus = "Bus" + suffix;
    return new Venue(
        hall,
        random.nextInt(3) == 0 ? 900 : 0,
        Map.of(
            hall, new Venue.Capacity(SEATS, random.nextBoolean() ? 6 : 0),
            bus, new Venue.Capacity(SEATS / 2, 0)),
        new TreeMap<>(
            Map.of(
                "Adult" + suffix, new Venue.Ticket(30, 1_000_000, Map.of(hall, 1)),
                "Early bird" + suffix, new Venue.Ticket(20, SEATS / 5, Map.of(hall, 1)),
                "Family" + suffix, new Venue.Ticket(80, 1_000_000, Map.of(hall, 3)),
                "Trip" + suffix, new Venue.Ticket(45, 1_000_000, Map.of(hall, 1, bus, 1)),
                "Ride" + suffix, new Venue.Ticket(15, 1_000_000, Map.of(bus, 1)))));
  }

  private void sell(String suffix) throws InterruptedException {
    PoolLedger ledger = new PoolLedger(venue(suffix), violations);
    try (CheckoutChecker check = new CheckoutChecker(frontEnds, violations, ledger::saw)) {
      Promoter promoter = new Promoter(check.store(0), ledger);
      promoter.announce();
      openAndClose(check, promoter);
      if (selling) {
        promoter.announceAgain(SEATS / 2);
        openAndClose(check, promoter);
      }
      var _ = check.finish();
      totals = totals.plus(ledger.finish());
    }
  }

  /**
   * Opens the sale and closes it again. Starts visitors before, during and after both the opening
   * and the close.
   */
  private void openAndClose(CheckoutChecker check, Promoter promoter) throws InterruptedException {
    PoolLedger ledger = promoter.ledger();
    Queue<Checkout> abandoned = new ConcurrentLinkedQueue<>();
    startVisitors(check, ledger, 22, abandoned);
    var _ = promoter.openIn(BETWEEN_VISITORS.multipliedBy(6));
    startVisitors(check, ledger, 12, abandoned);
    promoter.awaitDraw();
    startVisitors(check, ledger, 48, abandoned);
    promoter.closeIn(BETWEEN_VISITORS.multipliedBy(6));
    startVisitors(check, ledger, 10, abandoned);
    promoter.awaitClose();
    startVisitors(check, ledger, 6, abandoned);
    for (Checkout checkout : abandoned) {
      check.start(shopper ->
          new Visitor(shopper, ledger).finish(checkout, Shopper.Fate.PAYS_LATE, Duration.ZERO));
    }
    check.awaitShoppers();
  }

  private void startVisitors(
      CheckoutChecker check, PoolLedger ledger, int count, Queue<Checkout> abandoned)
      throws InterruptedException {
    for (int i = 0; i < count; i++) {
      Thread.sleep(selling ? BETWEEN_VISITORS : Duration.ZERO);
      unanswered.acquire();
      Random own = new Random(random.nextLong());
      Transport store = check.transport(i);
      check.start(shopper -> {
        Visitor visitor = new Visitor(shopper, ledger);
        Checkout checkout;
        try {
          checkout = arrive(visitor, store, own);
        } finally {
          unanswered.release();
        }
        Checkout reserved = checkout == null ? null : stayOrLeave(visitor, checkout, own);
        if (reserved != null) {
          Shopper.Fate fate = Shopper.Fate.any(own);
          visitor.finish(reserved, fate, Duration.ofMillis(own.nextInt(200)));
          if (fate == Shopper.Fate.WALKS_AWAY) {
            abandoned.add(reserved);
          }
        }
      });
    }
  }

  /**
   * Sends a random purchase or checkout. Returns the checkout, or null if the request was a
   * purchase or was refused.
   */
  private static @Nullable Checkout arrive(Visitor visitor, Transport store, Random random)
      throws InterruptedException {
    Venue venue = visitor.ledger().venue();
    List<String> tickets = new ArrayList<>(venue.tickets().keySet());
    int way = random.nextInt(10);
    boolean waits = way >= 4;
    if (waits) {
      tickets.removeAll(venue.outsideHall());
    }
    Collections.shuffle(tickets, random);
    Basket.Line[] lines =
        tickets.stream()
            .limit(random.nextInt(4) == 0 ? 2 : 1)
            .map(name -> new Basket.Line(name, 1 + random.nextInt(2)))
            .toArray(Basket.Line[]::new);
    String customer = venue.hall() + "-" + random.nextInt(CUSTOMERS);
    String key = UUID.randomUUID().toString();
    if (way < 2) {
      boolean needsCustomer =
          venue.needs(List.of(lines[0])).keySet().stream()
              .anyMatch(name -> venue.limit(name) < Long.MAX_VALUE);
      visitor.buy(store, lines[0], needsCustomer || random.nextInt(4) == 0 ? customer : null, key);
      return null;
    }
    Basket basket = Basket.of(lines).forCustomer(customer).withReference(key).expiringIn(1);
    return visitor.enter(waits ? basket.waiting() : basket);
  }

  /**
   * Waits for the turn of a checkout, but sometimes leaves the queue at random. Returns the
   * reserved checkout, or null if the visitor has left or the sale has closed.
   */
  private static @Nullable Checkout stayOrLeave(Visitor visitor, Checkout checkout, Random random)
      throws InterruptedException {
    for (int polls = 0; polls < 4; polls++) {
      Duration maxWait = Duration.ofMillis(random.nextInt(1_500));
      if (visitor.waitAtMost(checkout, maxWait).state() != Checkout.State.WAITING) {
        break;
      }
      if (random.nextInt(12) == 0) {
        visitor.finish(checkout, Shopper.Fate.RELEASES, Duration.ZERO);
        return null;
      }
      visitor.readQueuePosition(checkout);
    }
    return visitor.awaitTurn(checkout);
  }

  /**
   * Runs the rest of the current sale without pauses between visitors, and returns the totals of
   * all sales.
   */
  public PoolLedger.Totals finish() throws InterruptedException {
    selling = false;
    thread.join();
    return totals;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
