package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.UndecidedPurchaseException;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Takings;
import toystore.protocol.api.Ticket;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Generates random ticket exchanges while nodes fail, and reports them to an {@link
 * ExchangeLedger}. Most tickets take seats of the <em>hall</em>, a pool with a queue. The hall is
 * so small that the simulated buyers keep it full.
 *
 * <p>Each buyer waits in the hall's queue and buys tickets. The buyer then sends exchanges that
 * race with scans, refunds and other exchanges, and finally returns all tickets.
 */
public final class RandomExchanges implements AutoCloseable {
  private static final long PLENTY = 1_000_000_000;
  private static final int BUYERS = 8;
  private static final int RACES_PER_VISIT = 8;
  private static final String HALL = "Premiere";
  private static final String LABEL = "exchanges";

  static final Venue VENUE =
      new Venue(
          HALL,
          0,
          Map.of(HALL, new Venue.Capacity(6, 3), "Matinee", new Venue.Capacity(2, 0)),
          new TreeMap<>(
              Map.of(
                  "Premiere adult", new Venue.Ticket(20, PLENTY, Map.of(HALL, 1)),
                  "Premiere child", new Venue.Ticket(10, PLENTY, Map.of(HALL, 1)),
                  "Premiere couple", new Venue.Ticket(35, PLENTY, Map.of(HALL, 2)),
                  "Premiere senior", new Venue.Ticket(10, PLENTY, Map.of(HALL, 1)),
                  "Matinee adult", new Venue.Ticket(15, PLENTY, Map.of("Matinee", 1)))));

  private final ExchangeLedger ledger;
  private final CheckoutChecker clients;
  private final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC);
  private final Map<Long, String> proofs = new ConcurrentHashMap<>();
  private volatile boolean running = true;

  /** Adds the pools and the products to the store, and starts the buyers. */
  public RandomExchanges(List<String> frontEnds, Violations violations, long seed)
      throws InterruptedException {
    ledger = new ExchangeLedger(VENUE, violations);
    clients = new CheckoutChecker(frontEnds, violations, ledger::saw);
    Promoter promoter = new Promoter(clients.store(0), new PoolLedger(VENUE, new Violations()));
    promoter.add();
    promoter.addQueue();
    for (long own : new Random(seed).longs(BUYERS).toArray()) {
      Random random = new Random(own);
      clients.start(shopper -> {
        while (running && violations.count() == 0) {
          visit(shopper.sales(), random, violations);
        }
      });
    }
  }

  private void visit(Sales sales, Random random, Violations violations)
      throws InterruptedException {
    String buyer = key();
    Basket basket = Basket.of(new Basket.Line("Premiere child", 1 + random.nextInt(2)));
    String id = sales.create(basket.forCustomer(buyer).waiting(), buyer).id();
    Deadline turn = Deadline.in(CheckoutChecker.TIME_LIMIT.multipliedBy(BUYERS));
    while (sales.awaitTurn(id, Duration.ofSeconds(2)).state() == Checkout.State.WAITING
        && !turn.passed()) {
      if (violations.count() > 0) {
        // Leave the queue after a violation. The violation may be that another buyer's thread has
        // failed. That buyer would never return its tickets, so this buyer might never get a turn.
        sales.release(id);
        return;
      }
    }
    sales.confirm(id, false);
    List<Ticket> valid = validTickets(sales, buyer);
    for (int race = 0; !valid.isEmpty(); race++) {
      Ticket ticket = valid.get(random.nextInt(valid.size()));
      if (running && race < RACES_PER_VISIT && ticket.admissions().isEmpty()) {
        race(buyer, ticket, random);
        Thread.sleep(random.nextInt(300));
      } else {
        giveBack(sales, ticket);
      }
      valid = validTickets(sales, buyer);
    }
  }

  /**
   * Runs three concurrent tasks on one ticket: an exchange, a competing request, and a sequence of
   * reads. They begin within 30 ms of each other, each at a random front end.
   */
  private void race(String buyer, Ticket ticket, Random random) throws InterruptedException {
    long[] seeds = random.longs(3).toArray();
    var _ =
        ParallelTasks.forEach(
            List.of(0, 1, 2),
            role -> {
              Random own = new Random(seeds[role]);
              Sales sales = clients.sales(own.nextInt(BUYERS));
              Thread.sleep(own.nextInt(30));
              switch (role) {
                case 0 -> exchange(sales, ticket, own);
                case 1 -> compete(sales, ticket, own);
                default -> readTicketAndCheckouts(sales, buyer, ticket);
              }
              return role;
            });
  }

  private void compete(Sales sales, Ticket ticket, Random random) throws InterruptedException {
    String at = VENUE.seatsByDoor(ticket.name()).keySet().iterator().next();
    RefundRequest cents = RefundRequest.ofAmount(BigDecimal.valueOf(1 + random.nextInt(99), 2));
    Basket passerBy = Basket.of(new Basket.Line(ticket.name(), 1)).forCustomer(key());
    try {
      switch (random.nextInt(8)) {
        case 0 -> sales.tickets().admit(ticket.code(), at, key());
        case 1 -> giveBack(sales, ticket);
        case 2, 3 ->
            sales
                .tickets()
                .refund(
                    ticket.orderNumber(),
                    proofs.get(ticket.orderNumber()),
                    cents.withPaidBy("cash"),
                    key());
        case 4, 5 -> sales.release(sales.create(passerBy.expiringIn(10), key()).id());
        default -> exchange(sales, ticket, random);
      }
    } catch (StoreException e) {
      var _ = Shopper.refusal(e);
    }
  }

  /**
   * Tries to exchange the ticket for a random product, and records the outcome. One in four
   * exchanges is first sent with a very short time limit. It is then repeated with the same key,
   * whether the first attempt timed out or not.
   */
  private void exchange(Sales sales, Ticket ticket, Random random) throws InterruptedException {
    String product = RandomDoors.any(List.copyOf(VENUE.tickets().keySet()), random);
    Basket.Line line = new Basket.Line(product, random.nextInt(6) == 0 ? 2 : 1);
    var requested =
        new ExchangeLedger.RequestedExchange(ticket.orderNumber(), ticket.unit(), List.of(line));
    ExchangeRequest request = ExchangeRequest.of(List.of(ticket.unit()), line).withPaidBy(LABEL);
    request = random.nextInt(6) == 0 ? request.expectingDifference(BigDecimal.TEN) : request;
    Sales hasty = clients.store(0, Duration.ofMillis(1L << random.nextInt(10))).sales();
    String key = key();
    for (Sales sender : random.nextInt(4) == 0 ? List.of(hasty, sales) : List.of(sales)) {
      Deadline firstRequest = Deadline.in(Shopper.ATTEMPT_TIMEOUT);
      try {
        ledger.told(
            sender
                .tickets()
                .exchange(requested.order(), proofs.get(requested.order()), request, key));
      } catch (StoreException e) {
        boolean unknown =
            e instanceof UndecidedPurchaseException || (sender.equals(hasty) && e.temporary());
        if (unknown || firstRequest.passed()) {
          ledger.undecided(requested);
        }
        if (!unknown) {
          ledger.refused(requested, ticket.name(), Shopper.refusal(e).reason());
        }
      }
    }
  }

  private void readTicketAndCheckouts(Sales sales, String buyer, Ticket ticket)
      throws InterruptedException {
    boolean before = isValid(sales.tickets().ticket(ticket.code()));
    List<String> checkouts = checkouts(sales, buyer);
    boolean after = isValid(sales.tickets().ticket(ticket.code()));
    ledger.recordReads(
        new ExchangeLedger.ReadSequence(
            ticket.orderNumber(), ticket.unit(), before, checkouts, after));
  }

  private void giveBack(Sales sales, Ticket ticket) throws InterruptedException {
    var request =
        RefundRequest.ofUnits(List.of(ticket.unit()), true).evenIfUsed().withAmount(BigDecimal.ONE);
    try {
      sales
          .tickets()
          .refund(
              ticket.orderNumber(),
              proofs.get(ticket.orderNumber()),
              request.withPaidBy("cash"),
              key());
    } catch (StoreException e) {
      var _ = Shopper.refusal(e);
    }
  }

  private List<String> checkouts(Sales sales, String buyer) throws InterruptedException {
    List<Checkout> all =
        sales.checkouts(buyer, null, Checkout.State.CONFIRMED, null, FeedEvent.MAX_PAGE).items();
    all.stream()
        .flatMap(checkout -> checkout.lines().stream())
        .filter(line -> line.proof() != null)
        .forEach(
            line -> proofs.put(requireNonNull(line.orderNumber()), requireNonNull(line.proof())));
    return all.stream().map(Checkout::id).toList();
  }

  /**
   * Returns the buyer's valid tickets. This method first lists the buyer's checkouts, and then
   * reads their tickets. An exchange that timed out earlier can take effect between these steps,
   * and the list then lacks the checkout with the new tickets. So if no ticket is valid and the
   * list of checkouts has changed, this method starts again.
   */
  private List<Ticket> validTickets(Sales sales, String buyer) throws InterruptedException {
    List<String> ids = checkouts(sales, buyer);
    List<Ticket> valid = new ArrayList<>();
    for (String id : ids) {
      sales.tickets().ofCheckout(id).stream().filter(RandomExchanges::isValid).forEach(valid::add);
    }
    return valid.isEmpty() && !ids.equals(checkouts(sales, buyer))
        ? validTickets(sales, buyer)
        : valid;
  }

  private static boolean isValid(Ticket ticket) {
    return ticket.state() == Ticket.State.VALID;
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }

  /** Returns the numbers of completed and refused exchanges so far. */
  public ExchangeLedger.Totals totals() {
    return ledger.totals();
  }

  /**
   * Tells the buyers to stop, waits until they have returned their tickets, and makes all checks.
   */
  public ExchangeLedger.Totals finish() throws InterruptedException {
    running = false;
    clients.awaitShoppers();
    clients.start(shopper -> {
      BigDecimal takings = BigDecimal.ZERO;
      for (LocalDate day :
          firstDay.datesUntil(LocalDate.now(ZoneOffset.UTC).plusDays(1)).toList()) {
        for (Takings row : shopper.sales().takings(day, ZoneOffset.UTC)) {
          takings = LABEL.equals(row.paidBy()) ? takings.add(row.net()) : takings;
        }
      }
      clients.catchUp();
      ledger.finish(takings);
    });
    var _ = clients.finish();
    return totals();
  }

  @Override
  public void close() {
    clients.close();
  }
}
