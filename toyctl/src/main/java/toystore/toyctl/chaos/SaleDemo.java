package toystore.toyctl.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import toystore.client.Deadline;
import toystore.config.Role;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FullProduct;
import toystore.toyctl.chaos.check.SaleCheck;
import toystore.toyctl.chaos.check.SaleLedger;
import toystore.toyctl.chaos.check.Shopper;
import toystore.toyctl.chaos.check.WorkloadMonitor;
import toystore.toyctl.chaos.store.ThrowawayStore;
import toystore.toyctl.chaos.store.ThrowawayStorePlan;

/** Lets buyers rush for a tenth as many tickets, while the leaders of both groups are killed. */
public final class SaleDemo {
  static final int LIMIT = 4;
  private static final List<String> KINDS = List.of("Standing", "Seat");
  private static final int ARRIVALS_PER_SECOND = 400;

  /** The number of buyers that the shop's server serves at once. */
  private static final int CONNECTIONS = 48;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ThrowawayStore store;
  private final int buyers;
  private final int reservedSeconds;
  private final SaleCheck check;
  private final FaultTimeline timeline;
  private final Semaphore connections = new Semaphore(CONNECTIONS);
  private final AtomicInteger served = new AtomicInteger();
  private final Queue<String> waitingList = new ConcurrentLinkedQueue<>();
  private final List<SaleReport.Sample> samples = new CopyOnWriteArrayList<>();
  private final List<Long> killsMs = new CopyOnWriteArrayList<>();

  private SaleDemo(ThrowawayStore store, int buyers, SaleCheck check, FaultTimeline timeline) {
    this.store = store;
    this.buyers = buyers;
    this.reservedSeconds = Math.clamp(buyers / 1_500, 2, 6);
    this.check = check;
    this.timeline = timeline;
  }

  private static int tickets(int buyers) {
    return buyers / 10;
  }

  /** The store for this number of buyers. */
  public static ThrowawayStorePlan plan(int buyers, long seed) {
    int seats = tickets(buyers) * 3 / 10;
    return ThrowawayStorePlan.minimal(seed)
        .withCatalog(
            "name,price,quantity,restock,limit\n"
                + ("Standing,39.50," + (tickets(buyers) - seats) + ",never," + LIMIT + "\n")
                + ("Seat,64.00," + seats + ",never," + LIMIT + "\n"));
  }

  /**
   * Runs the sale on a store with the {@link #plan}.
   *
   * @param listener receives each line of the timeline
   */
  public static SaleReport run(
      ThrowawayStore store, int buyers, long seed, Consumer<String> listener)
      throws IOException, InterruptedException {
    WorkloadMonitor monitor = new WorkloadMonitor();
    try (SaleCheck check = new SaleCheck(store.frontEnds(), monitor.violations());
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
      SaleDemo demo =
          new SaleDemo(
              store, buyers, check, new FaultTimeline(event -> listener.accept(event.text())));
      var _ = sampler.scheduleAtFixedRate(demo::sample, 0, 250, TimeUnit.MILLISECONDS);
      demo.rush(new Random(seed));
      long soldInCatalog = demo.sellTheRest();
      SaleLedger.Totals totals = check.finish();
      sampler.shutdown();
      demo.sample();
      if (totals.sold() != tickets(buyers) || soldInCatalog != tickets(buyers)) {
        monitor
            .violations()
            .add(
                "of "
                    + tickets(buyers)
                    + " tickets, buyers have "
                    + totals.sold()
                    + ", and the catalog has sold "
                    + soldInCatalog);
      }
      PromiseReport proof =
          PromiseReport.of(store.config(), store.client(), monitor, true, TIMEOUT).with(totals);
      return new SaleReport(
          seed, buyers, tickets(buyers), demo.killsMs, proof, demo.samples, demo.timeline.events());
    }
  }

  private synchronized void sample() {
    SaleLedger.Totals now = check.totals();
    samples.add(
        new SaleReport.Sample(timeline.msOf(System.nanoTime()), now.reserved(), now.sold()));
    if (samples.size() % 12 == 0) {
      timeline.add(
          served
              + " of "
              + buyers
              + " buyers served; "
              + now.reserved()
              + " tickets reserved, "
              + now.sold()
              + " sold");
    }
  }

  private void rush(Random random) throws IOException, InterruptedException {
    for (int i = 0; i < buyers; i++) {
      int number = i;
      long own = random.nextLong();
      check.start(shopper -> visit(shopper, number, new Random(own)));
    }
    for (int round = 0; round < 2 || served.get() < buyers * 9 / 10; round++) {
      // Each kill finds buyers at work. The first comes while tickets are left.
      int goal = Math.min(buyers, served.get() + buyers / (round == 0 ? 50 : 8));
      while (served.get() < goal) {
        Thread.sleep(10);
      }
      kill(round % 2 == 0 ? Role.ORDER : Role.CATALOG);
    }
    check.awaitShoppers();
  }

  private void kill(Role role) throws IOException, InterruptedException {
    String leader = store.awaitLeaderOf(role, TIMEOUT);
    store.kill(List.of(leader));
    killsMs.add(timeline.msOf(System.nanoTime()));
    timeline.add("kill -9 " + leader + (role == Role.ORDER ? ", the order leader" : ""));
    store.start(List.of(leader));
  }

  private void visit(Shopper shopper, int number, Random random) throws InterruptedException {
    Thread.sleep(number * 1000L / ARRIVALS_PER_SECOND);
    String customer = "buyer-" + number;
    List<String> kinds =
        random.nextInt(5) == 0 ? KINDS : List.of(KINDS.get(random.nextInt(10) / 7));
    Basket basket =
        Basket.of(
                kinds.stream()
                    .map(kind -> new Basket.Line(kind, 1 + random.nextInt(LIMIT)))
                    .toArray(Basket.Line[]::new))
            .forCustomer(customer)
            .expiringIn(reservedSeconds);
    List<Checkout> checkouts = new ArrayList<>();
    connections.acquire();
    try {
      // Every tenth buyer tries to pass the limit with a second basket.
      for (int tab = number % 10 == 0 ? 2 : 1; tab > 0; tab--) {
        Stream.ofNullable(shopper.reserve(basket.withReference(customer + "-" + tab)))
            .forEach(checkouts::add);
      }
    } finally {
      connections.release();
      served.incrementAndGet();
    }
    if (checkouts.isEmpty()) {
      waitingList.add(customer);
    }
    for (Checkout checkout : checkouts) {

      shopper.finish(
          checkout,
          random.nextInt(3) == 0 ? Shopper.Fate.PAYS : Shopper.Fate.any(random),
          Duration.ofMillis(random.nextInt(reservedSeconds * 600)));
    }
  }

  /**
   * Offers what has come back to those who got nothing. Returns the units that the catalog has
   * sold.
   */
  private long sellTheRest() throws InterruptedException {
    timeline.add("the waiting list gets the tickets that come back");
    Deadline deadline = Deadline.in(TIMEOUT);
    while (true) {
      List<FullProduct> kinds = check.sales(0).products();
      long sold = kinds.stream().mapToLong(FullProduct::sold).sum();
      if (sold >= tickets(buyers) || deadline.passed()) {
        return sold;
      }
      for (FullProduct kind : kinds) {
        for (int i = 0; i < Math.min(kind.quantity(), CONNECTIONS) && !waitingList.isEmpty(); i++) {
          String customer = waitingList.remove();
          check.start(
              shopper ->
                  shopper.reserve(
                      Basket.of(new Basket.Line(kind.name(), 1))
                          .forCustomer(customer)
                          .withReference(customer)
                          .confirmedAtOnce()));
        }
      }
      check.awaitShoppers();
      deadline.pause(Duration.ofMillis(100));
    }
  }
}
