package toystore.lab.chaos;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import toystore.client.Deadline;
import toystore.config.Role;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.check.PoolLedger;
import toystore.lab.check.Promoter;
import toystore.lab.check.Venue;
import toystore.lab.check.Violations;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.store.ThrowawayStore;
import toystore.protocol.api.FeedEvent;
import toystore.toyctl.cluster.verify.DrawCheck;

/**
 * Lets buyers queue for a tenth as many places, while the leaders of both groups are killed. Each
 * step waits for the one before it, so a slow machine sees the same event.
 */
public final class SaleDemo {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration COUNTDOWN = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** A smaller sale is over too soon for kills besides those at the opening. */
  private static final int BUYERS_FOR_MORE_KILLS = 2_000;

  private final ThrowawayStore store;
  private final int buyers;
  private final CheckoutChecker check;
  private final PoolLedger ledger;
  private final SaleCrowd crowd;
  private final FaultTimeline timeline;
  private final List<SaleReport.Sample> samples = new CopyOnWriteArrayList<>();
  private final List<Long> killsMs = new ArrayList<>();
  private long openingMs;

  private SaleDemo(
      ThrowawayStore store,
      int buyers,
      long seed,
      CheckoutChecker check,
      PoolLedger ledger,
      FaultTimeline timeline) {
    this.store = store;
    this.buyers = buyers;
    this.check = check;
    this.ledger = ledger;
    this.crowd = new SaleCrowd(check, ledger, places(buyers), seed);
    this.timeline = timeline;
  }

  private static int places(int buyers) {
    return buyers / 10;
  }

  /**
   * Runs the sale on a new store.
   *
   * @param listener receives each line of the timeline
   */
  public static SaleReport run(
      ThrowawayStore store, int buyers, long seed, Consumer<String> listener)
      throws IOException, InterruptedException {
    WorkloadMonitor monitor = new WorkloadMonitor();
    Violations violations = monitor.violations();
    Venue venue = SaleCrowd.venue(places(buyers));
    PoolLedger ledger = new PoolLedger(venue, violations);
    DrawCheck draw = new DrawCheck(SaleCrowd.HALL, venue.uses());
    Consumer<FeedEvent> readers =
        event -> {
          ledger.saw(event);
          draw.accept(event);
        };
    try (CheckoutChecker check = new CheckoutChecker(store.frontEnds(), violations, readers);
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
      Promoter promoter = new Promoter(check.client(0), ledger);
      promoter.announce();
      SaleDemo demo =
          new SaleDemo(
              store,
              buyers,
              seed,
              check,
              ledger,
              new FaultTimeline(event -> listener.accept(event.text())));
      var _ = sampler.scheduleAtFixedRate(demo::sample, 0, 250, TimeUnit.MILLISECONDS);
      demo.fillQueue();
      demo.open(promoter);
      demo.sellOut();
      demo.timeline.add("the sale closes, which ends the checkouts that still wait");
      promoter.closeIn(Duration.ZERO);
      promoter.awaitClose();
      CheckoutLedger.Totals checkouts = check.finish();
      PoolLedger.Totals hall = ledger.finish();
      sampler.shutdown();
      demo.sample();
      demo.requireSoldOut(hall, violations);
      DrawCheck.Report turns = draw.report();
      turns.findings().forEach(violations::add);
      if (turns.draws().isEmpty()) {
        violations.add("the feed has no draw");
      }
      PromiseReport proof =
          PromiseReport.of(store.config(), store.client(), monitor, true, TIMEOUT)
              // The report counts places, whatever tickets they were sold as.
              .with(
                  new CheckoutLedger.Totals(
                      checkouts.events(),
                      checkouts.confirmedLate(),
                      hall.reserved(),
                      hall.sold(),
                      hall.mostPerCustomer()))
              .withPools(hall);
      return new SaleReport(
          seed,
          buyers,
          places(buyers),
          demo.killsMs,
          proof,
          demo.samples,
          demo.timeline.events(),
          demo.openingMs,
          turns);
    }
  }

  private synchronized void sample() {
    PoolLedger.Totals now = ledger.totals();
    samples.add(new SaleReport.Sample(nowMs(), now.reserved(), now.sold(), now.waiting()));
    if (samples.size() % 12 == 0) {
      timeline.add(
          crowd.arrived()
              + " of "
              + buyers
              + " buyers have come, "
              + now.waiting()
              + " wait; "
              + now.reserved()
              + " places reserved, "
              + now.sold()
              + " sold");
    }
  }

  private long nowMs() {
    return timeline.msOf(System.nanoTime());
  }

  private int earlyBuyers() {
    return buyers * 85 / 100;
  }

  private void fillQueue() throws IOException, InterruptedException {
    crowd.add(earlyBuyers());
    if (buyers >= BUYERS_FOR_MORE_KILLS) {
      awaitArrivals(earlyBuyers() / 2);
      killAndRestart(Role.ORDER);
    }
    awaitArrivals(earlyBuyers());
  }

  /** Fails when no buyer has had an answer for a long time. */
  private void awaitArrivals(int count) throws IOException, InterruptedException {
    int most = -1;
    Deadline deadline = Deadline.in(TIMEOUT);
    for (int arrived = crowd.arrived(); arrived < count; arrived = crowd.arrived()) {
      if (arrived > most) {
        most = arrived;
        deadline = Deadline.in(TIMEOUT);
      } else if (deadline.passed()) {
        throw new IOException(
            "the store has answered %s of %s buyers, and no further one for %s s"
                .formatted(arrived, count, TIMEOUT.toSeconds()));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** The opening passes while the catalog is down, and the leader that draws dies at once. */
  private void open(Promoter promoter) throws IOException, InterruptedException {
    Instant opening = promoter.openIn(COUNTDOWN);
    Duration left = Duration.between(Instant.now(), opening);
    openingMs = nowMs() + left.toMillis();
    timeline.add("the sale opens at " + opening);
    Thread.sleep(left.minusMillis(200));
    killAndRestart(Role.CATALOG);
    promoter.awaitDraw();
    timeline.add("the draw has ordered " + ledger.totals().drawn() + " checkouts");
    crowd.add(buyers - earlyBuyers());
    killAndRestart(Role.ORDER);
  }

  /** Gives up when no place has been sold for a long time. */
  private void sellOut() throws IOException, InterruptedException {
    if (buyers >= BUYERS_FOR_MORE_KILLS) {
      killAndRestart(Role.CATALOG);
    }
    awaitArrivals(buyers);
    long mostSold = -1;
    Deadline deadline = Deadline.in(TIMEOUT);
    Deadline door = Deadline.in(COUNTDOWN);
    while (!deadline.passed() && !crowd.isSoldOut()) {
      PoolLedger.Totals now = ledger.totals();
      if (now.sold() > mostSold) {
        mostSold = now.sold();
        deadline = Deadline.in(TIMEOUT);
      }
      if (door.passed() && now.sold() + now.reserved() < places(buyers)) {
        crowd.offerAtTheDoor();
        door = Deadline.in(COUNTDOWN);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private void killAndRestart(Role role) throws IOException, InterruptedException {
    String leader = store.awaitLeaderOf(role, TIMEOUT);
    store.kill(List.of(leader));
    killsMs.add(nowMs());
    timeline.add("kill -9 " + leader + (role == Role.ORDER ? ", the order leader" : ""));
    store.start(List.of(leader));
  }

  private void requireSoldOut(PoolLedger.Totals hall, Violations violations)
      throws InterruptedException {
    // The catalog's count may lag.
    Deadline deadline = Deadline.in(TIMEOUT);
    long inCatalog = check.sales(0).pool(SaleCrowd.HALL).sold();
    while (inCatalog != hall.sold() && !deadline.passed()) {
      deadline.pause(POLL_INTERVAL);
      inCatalog = check.sales(0).pool(SaleCrowd.HALL).sold();
    }
    if (hall.sold() != places(buyers) || inCatalog != places(buyers)) {
      violations.add(
          "of "
              + places(buyers)
              + " places, buyers have "
              + hall.sold()
              + ", and the catalog has sold "
              + inCatalog);
    }
  }
}
