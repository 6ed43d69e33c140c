package toystore.lab.check;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import toystore.client.Sales;
import toystore.lab.check.ExpectedOrder.Request;
import toystore.protocol.api.RefundRequest;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Generates random ticket requests for a {@link TicketChecker} while nodes fail. Each simulated
 * buyer places one order after the other. For each order, three scanners concurrently send
 * admissions, undos, replacements of codes and refunds for the same ticket. Some requests have a
 * very short time limit, so their outcome stays unknown. Some successful requests are repeated with
 * the same key.
 */
public final class RandomDoors implements AutoCloseable {
  private static final long PLENTY = 1_000_000_000;
  private static final int RACES_PER_ORDER = 10;
  private static final List<Integer> SCANNERS = List.of(0, 1, 2);
  private static final List<String> DOOR_NAMES = List.of("Friday", "Saturday", "Poster");

  /**
   * The pools and products of the test. The product "Poster" uses no pool, so its door (the name
   * under which its tickets are scanned) is the product itself.
   */
  private static final Venue VENUE =
      new Venue(
          "Friday",
          0,
          Map.of(
              "Friday", new Venue.Capacity(PLENTY, 0), "Saturday", new Venue.Capacity(PLENTY, 0)),
          new TreeMap<>(
              Map.of(
                  "Pass", new Venue.Ticket(30, PLENTY, Map.of("Friday", 1, "Saturday", 1)),
                  "Group", new Venue.Ticket(50, PLENTY, Map.of("Friday", 3)),
                  "Poster", new Venue.Ticket(10, PLENTY, Map.of()))));

  private final TicketChecker check;
  private final AtomicInteger orders = new AtomicInteger();
  private volatile int lastOrder = Integer.MAX_VALUE;

  /**
   * Connects to the store and begins to read its feed. No buyer runs until {@link #start} is
   * called.
   */
  public RandomDoors(List<String> frontEnds, Violations violations) throws InterruptedException {
    this.check = new TicketChecker(frontEnds, new TicketLedger(VENUE, violations), violations);
  }

  /** Adds the products, and starts the buyers. Each buyer sends three requests at a time. */
  public void start(int buyers, long seed) throws InterruptedException {
    new Promoter(check.clients().store(0), new PoolLedger(VENUE, new Violations())).add();
    Random seeds = new Random(seed);
    for (int i = 0; i < buyers; i++) {
      Random random = new Random(seeds.nextLong());
      check
          .clients()
          .start(shopper -> {
            while (orders.incrementAndGet() <= lastOrder) {
              useOrder(shopper.sales(), random);
            }
          });
    }
  }

  private void useOrder(Sales sales, Random random) throws InterruptedException {
    String product = any(List.copyOf(VENUE.tickets().keySet()), random);
    List<String> valid =
        DOOR_NAMES.stream().filter(VENUE.seatsByDoor(product)::containsKey).toList();
    int quantity = 2 + random.nextInt(4);
    String key = UUID.randomUUID().toString();
    long order = check.clients().store(0).buyFor(key, product, quantity, key).orderNumber();
    var _ = check.read(sales, order);
    List<TicketChecker.Sent> successes = new ArrayList<>();
    for (int race = 0; race < RACES_PER_ORDER; race++) {
      int unit = 1 + random.nextInt(quantity);
      String at = any(random.nextInt(8) == 0 ? DOOR_NAMES : valid, random);
      List<Request> requests = new ArrayList<>();
      for (int scanner : SCANNERS) {
        requests.add(
            scanner == 0 && random.nextInt(5) == 0
                ? new ExpectedOrder.Replace(unit)
                : request(unit, check.replacements(order, unit), at, random));
      }
      // Send the three requests concurrently. Only the first scanner replaces codes, and only the
      // last scanner has a short time limit. In each round of this loop, every scanner moves on to
      // the next front end.
      Duration timeLimit = Duration.ofMillis(1L << random.nextInt(10));
      int first = race;
      ParallelTasks.forEach(
              SCANNERS,
              scanner ->
                  check.send(
                      first + scanner,
                      order,
                      requests.get(scanner),
                      scanner == 2 ? timeLimit : null))
          .values()
          .stream()
          .filter(sent -> sent.outcome() instanceof ExpectedOrder.Effect)
          .forEach(successes::add);
      if (!successes.isEmpty() && random.nextInt(3) == 0) {
        check.repeat(race, any(successes, random));
      }
      Thread.sleep(random.nextInt(200));
    }
  }

  private static Request request(int unit, int replacements, String at, Random random) {
    int code = random.nextInt(3) == 0 ? random.nextInt(replacements + 1) : replacements;
    return switch (random.nextInt(12)) {
      case 0, 1 -> new ExpectedOrder.Cancel(refund(unit, random));
      case 2 -> new ExpectedOrder.Read(unit);
      case 3, 4, 5 -> new ExpectedOrder.Scan(unit, code, at, true);
      default -> new ExpectedOrder.Scan(unit, code, at, false);
    };
  }

  private static RefundRequest refund(int unit, Random random) {
    BigDecimal amount = BigDecimal.valueOf(1 + random.nextInt(4_000), 2);
    RefundRequest details =
        switch (random.nextInt(3)) {
          case 0 -> RefundRequest.ofUnits(List.of(unit), random.nextBoolean());
          case 1 -> RefundRequest.ofQuantity(1 + random.nextInt(2), random.nextBoolean());
          default -> RefundRequest.ofAmount(amount);
        };
    details = random.nextInt(3) == 0 ? details.withAmount(amount).withoutPayingBack() : details;
    details = random.nextBoolean() ? details.evenIfUsed() : details;
    return random.nextBoolean() ? details.onlyOnce("label") : details;
  }

  static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Waits for the buyers, and makes all checks. The buyers first continue until they have together
   * placed and tested at least {@code leastOrders} orders.
   */
  public TicketLedger.Totals finish(int leastOrders) throws InterruptedException {
    lastOrder = leastOrders;
    return check.finish();
  }

  @Override
  public void close() {
    check.close();
  }
}
