package toystore.lab.chaos;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.PoolLedger;
import toystore.lab.check.Shopper;
import toystore.lab.check.Venue;
import toystore.lab.check.Visitor;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;

/**
 * The simulated buyers of a {@link SaleDemo}. Each buyer runs in its own thread. The buyers share a
 * limited number of connections to the store, as the visitors of one web shop would.
 */
final class SaleCrowd {
  static final String HALL = "Hall";

  /** The largest number of seats that one buyer may have, over all kinds of ticket. */
  static final int LIMIT = 4;

  private static final String ADULT = "Adult";
  private static final String REDUCED = "Reduced";
  private static final String FAMILY = "Family";

  /**
   * The number of buyers who can send their baskets at the same time. It simulates the connection
   * limit of the shop's server.
   */
  private static final int CONNECTIONS = 64;

  private final CheckoutChecker check;
  private final PoolLedger ledger;
  private final int seats;
  private final int reservedSeconds;
  private final Random seeds;
  private final Semaphore connections = new Semaphore(CONNECTIONS, true);
  private final AtomicInteger arrived = new AtomicInteger();
  private final AtomicInteger turnsBegun = new AtomicInteger();
  private final AtomicInteger turnsEnded = new AtomicInteger();
  private int buyers;
  private int buyersWithoutQueue;

  SaleCrowd(CheckoutChecker check, PoolLedger ledger, int seats, long seed) {
    this.check = check;
    this.ledger = ledger;
    this.seats = seats;
    this.reservedSeconds = Math.clamp(seats / 200, 2, 15);
    this.seeds = new Random(seed);
  }

  /**
   * Returns a hall with the given number of seats, and three kinds of ticket that share these
   * seats. Each kind has enough stock to fill the hall alone.
   */
  static Venue venue(int seats) {
    return new Venue(
        HALL,
        0,
        Map.of(HALL, new Venue.Capacity(seats, LIMIT)),
        Map.of(
            ADULT, new Venue.Ticket(40, seats, Map.of(HALL, 1)),
            REDUCED, new Venue.Ticket(25, seats, Map.of(HALL, 1)),
            FAMILY, new Venue.Ticket(90, seats, Map.of(HALL, 3))));
  }

  /** Starts {@code count} more buyers. */
  void add(int count) {
    for (int i = 0; i < count; i++) {
      int number = buyers++;
      long seed = seeds.nextLong();
      check.start(shopper -> visit(new Visitor(shopper, ledger), number, new Random(seed)));
    }
  }

  /**
   * Returns the number of buyers who have sent their first baskets and have received the answers.
   */
  int arrived() {
    return arrived.get();
  }

  private void visit(Visitor visitor, int number, Random random) throws InterruptedException {
    Basket basket = basket("buyer-" + number, randomLines(random));
    boolean greedy = number % 25 == 0;
    List<@Nullable Checkout> checkouts = new ArrayList<>();
    connections.acquire();
    try {
      if (number % 25 == 1) {
        checkouts.add(visitor.enter(fromOtherTab(basket, "without waiting")));
      }
      if (greedy) {
        Basket tooMany =
            basket("buyer-" + number, new Basket.Line(FAMILY, 1), new Basket.Line(ADULT, 2));
        checkouts.add(visitor.enter(fromOtherTab(tooMany, "too many").waiting()));
        checkouts.add(visitor.enter(fromOtherTab(basket, "other tab").waiting()));
      }
      checkouts.add(visitor.enter(basket.waiting()));
    } finally {
      connections.release();
      arrived.incrementAndGet();
    }
    for (Checkout checkout : checkouts) {
      if (takeTurn(visitor, checkout, random) && greedy) {
        Basket more =
            fromOtherTab(
                basket("buyer-" + number, randomLines(random)),
                "more after " + requireNonNull(checkout).id());
        var _ = takeTurn(visitor, visitor.enter(more.waiting()), random);
      }
    }
  }

  private static Basket.Line[] randomLines(Random random) {
    Basket.Line adult = new Basket.Line(ADULT, 1);
    Basket.Line reduced = new Basket.Line(REDUCED, 1);
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> new Basket.Line[] {adult};
      case 3 -> new Basket.Line[] {reduced};
      case 4, 5 -> new Basket.Line[] {adult, reduced};
      case 6, 7 -> new Basket.Line[] {new Basket.Line(ADULT, 2 + random.nextInt(LIMIT - 1))};
      case 8 -> new Basket.Line[] {new Basket.Line(FAMILY, 1)};
      default -> new Basket.Line[] {new Basket.Line(FAMILY, 1), reduced};
    };
  }

  private Basket basket(String customer, Basket.Line... lines) {
    return Basket.of(lines)
        .forCustomer(customer)
        .withReference(customer)
        .expiringIn(reservedSeconds);
  }

  /**
   * Returns the basket with another reference, as if its buyer sent it from another browser tab.
   */
  private static Basket fromOtherTab(Basket basket, String name) {
    return basket.withReference(basket.customer() + " " + name);
  }

  /**
   * Waits until a checkout gets its turn, and then pays for it, releases it or abandons it, at
   * random. Returns false if the checkout is null or ends without a turn.
   */
  private boolean takeTurn(Visitor visitor, @Nullable Checkout checkout, Random random)
      throws InterruptedException {
    Checkout reserved = checkout == null ? null : visitor.awaitTurn(checkout);
    if (reserved == null) {
      return false;
    }
    int turn = turnsBegun.getAndIncrement();
    try {
      // In the early turns, some buyers release or abandon their seats. In all later turns the
      // buyer pays, because the demo ends only when the hall is sold out. The early turns end when
      // their number exceeds 60 % of the number of seats. At about two seats per basket, they have
      // by then reserved each seat about 1.3 times.
      boolean reliable = turn > seats * 6 / 10;
      Shopper.Fate fate =
          reliable || random.nextBoolean() ? Shopper.Fate.PAYS : Shopper.Fate.any(random);
      visitor.finish(
          reserved,
          !reliable && turn % 10 == 0 ? Shopper.Fate.WALKS_AWAY : fate,
          Duration.ofMillis(random.nextInt(reservedSeconds * (reliable ? 100 : 400))));
    } finally {
      turnsEnded.incrementAndGet();
    }
    return true;
  }

  /**
   * Returns whether all seats are sold and no buyer is in the middle of a turn. Such a buyer could
   * still return seats with a refund.
   */
  boolean isSoldOut() throws InterruptedException {
    if (ledger.totals().sold() < seats) {
      return false;
    }
    int ended = turnsEnded.get();
    check.catchUp();
    return ledger.totals().sold() >= seats && turnsBegun.get() == ended;
  }

  /**
   * Starts a buyer who tries to buy one seat without joining the queue. The store allows this only
   * if no waiting checkout could use the seat.
   */
  void startBuyerWithoutQueue() {
    Basket basket = basket("at the door " + ++buyersWithoutQueue, new Basket.Line(ADULT, 1));
    check.start(shopper -> {
      Visitor visitor = new Visitor(shopper, ledger);
      Checkout reserved = visitor.enter(basket);
      if (reserved != null) {
        visitor.finish(reserved, Shopper.Fate.PAYS, Duration.ZERO);
      }
    });
  }
}
