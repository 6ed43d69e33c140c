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
import toystore.internal.time.Deadline;
import toystore.lab.check.AdmissionRun;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.check.PoolLedger;
import toystore.lab.check.Promoter;
import toystore.lab.check.TicketLedger;
import toystore.lab.check.Venue;
import toystore.lab.check.Violations;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.store.ThrowawayStore;
import toystore.protocol.api.FeedEvent;
import toystore.sell.draw.DrawCheck;
import toystore.settings.Role;

/**
 * Simulates a ticket sale with ten times as many buyers as seats. The buyers wait in a queue, and
 * after the sale their tickets are scanned for admission. Meanwhile the demo kills the order leader
 * and the catalog leader.
 *
 * <p>Each step begins when the previous step is complete, so a slow machine runs the same scenario
 * as a fast machine.
 */
public final class SaleDemo {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration COUNTDOWN = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * The smallest number of buyers with which the demo kills leaders in every phase of the sale.
   * With fewer buyers, the sale ends too soon for so many kills. The demo then kills only two
   * leaders at the opening, and one leader during the admission.
   */
  private static final int BUYERS_FOR_MORE_KILLS = 2_000;

  private final ThrowawayStore store;
  private final int buyers;
  private final CheckoutChecker check;
  private final PoolLedger ledger;
  private final TicketLedger tickets;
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
      TicketLedger tickets,
      FaultTimeline timeline) {
    this.store = store;
    this.buyers = buyers;
    this.check = check;
    this.ledger = ledger;
    this.tickets = tickets;
    this.crowd = new SaleCrowd(check, ledger, seats(buyers), seed);
    this.timeline = timeline;
  }

  private static int seats(int buyers) {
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
    Venue venue = SaleCrowd.venue(seats(buyers));
    PoolLedger ledger = new PoolLedger(venue, violations);
    TicketLedger tickets = new TicketLedger(venue, violations);
    DrawCheck draw = new DrawCheck(SaleCrowd.HALL, venue.uses());
    Consumer<FeedEvent> readers =
        event -> {
          ledger.saw(event);
          tickets.sawDuringSale(event);
          draw.accept(event);
        };
    try (CheckoutChecker check = new CheckoutChecker(store.frontEnds(), violations, readers);
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
      Promoter promoter = new Promoter(check.store(0), ledger);
      promoter.announce();
      SaleDemo demo =
          new SaleDemo(
              store,
              buyers,
              seed,
              check,
              ledger,
              tickets,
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
      demo.requireSoldOut(hall, violations);
      TicketLedger.Totals evening = demo.admit(violations, seed);
      sampler.shutdown();
      demo.sample();
      DrawCheck.Report turns = draw.report();
      turns.findings().forEach(violations::add);
      if (turns.draws().isEmpty()) {
        violations.add("the feed has no draw");
      }
      PromiseReport proof =
          PromiseReport.of(store.config(), store.client(), monitor, true, TIMEOUT)
              // Take the reserved and sold units from the totals of the hall's pool, so that the
              // report counts seats and not tickets. The two differ, because a family ticket takes
              // several seats.
              .with(
                  new CheckoutLedger.Totals(
                      checkouts.events(),
                      checkouts.confirmedLate(),
                      hall.reserved(),
                      hall.sold(),
                      hall.mostPerCustomer()),
                  hall,
                  evening,
                  null);
      return new SaleReport(
          seed,
          buyers,
          seats(buyers),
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
    long admitted = tickets.admittedAt(SaleCrowd.HALL);
    samples.add(
        new SaleReport.Sample(nowMs(), now.reserved(), now.sold(), now.waiting(), admitted));
    if (samples.size() % 12 == 0 && admitted > 0) {
      timeline.add(admitted + " of " + now.sold() + " people are admitted");
    } else if (samples.size() % 12 == 0) {
      timeline.add(
          crowd.arrived()
              + " of "
              + buyers
              + " buyers have come, "
              + now.waiting()
              + " wait; "
              + now.reserved()
              + " seats reserved, "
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

  /**
   * Waits until the store has answered {@code count} buyers. Throws if no further buyer gets an
   * answer within {@link #TIMEOUT}.
   */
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

  /**
   * Opens the sale, with two crashes. Kills the catalog leader just before the opening time, so
   * that this time passes while the catalog is down. Then kills the order leader right after the
   * draw, in which that leader has put the waiting checkouts into a random order.
   */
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

  /**
   * Waits until the hall is sold out. Gives up if the number of sold seats reaches no new maximum
   * within {@link #TIMEOUT}.
   */
  private void sellOut() throws IOException, InterruptedException {
    if (buyers >= BUYERS_FOR_MORE_KILLS) {
      killAndRestart(Role.CATALOG);
    }
    awaitArrivals(buyers);
    long mostSold = -1;
    Deadline deadline = Deadline.in(TIMEOUT);
    Deadline nextBuyerWithoutQueue = Deadline.in(COUNTDOWN);
    while (!deadline.passed() && !crowd.isSoldOut()) {
      PoolLedger.Totals now = ledger.totals();
      if (now.sold() > mostSold) {
        mostSold = now.sold();
        deadline = Deadline.in(TIMEOUT);
      }
      if (nextBuyerWithoutQueue.passed() && now.sold() + now.reserved() < seats(buyers)) {
        crowd.startBuyerWithoutQueue();
        nextBuyerWithoutQueue = Deadline.in(COUNTDOWN);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /**
   * Scans all tickets for admission in batches, and kills one leader during each batch. Finding a
   * leader takes time, so this method finds the leader before it starts the batch. The kill then
   * happens while the batch is still running.
   */
  private TicketLedger.Totals admit(Violations violations, long seed)
      throws IOException, InterruptedException {
    List<Role> kills =
        buyers >= BUYERS_FOR_MORE_KILLS
            ? List.of(Role.ORDER, Role.CATALOG, Role.ORDER)
            : List.of(Role.ORDER);
    try (AdmissionRun evening = new AdmissionRun(store.frontEnds(), tickets, violations)) {
      int scans = evening.prepare(seed);
      timeline.add(
          "the evening begins: " + AdmissionRun.SCANNERS + " doors scan " + scans + " codes");
      for (int part = 0; part < kills.size(); part++) {
        String leader = store.awaitLeaderOf(kills.get(part), TIMEOUT);
        evening.startBatch(part, kills.size());
        killAndRestart(kills.get(part), leader);
      }
      TicketLedger.Totals totals = evening.finish();
      long admitted = tickets.admittedAt(SaleCrowd.HALL);
      if (admitted != seats(buyers)) {
        violations.add(admitted + " people are admitted to " + seats(buyers) + " seats");
      }
      return totals;
    }
  }

  private void killAndRestart(Role role) throws IOException, InterruptedException {
    killAndRestart(role, store.awaitLeaderOf(role, TIMEOUT));
  }

  private void killAndRestart(Role role, String leader) throws IOException, InterruptedException {
    store.kill(List.of(leader));
    killsMs.add(nowMs());
    timeline.add("kill -9 " + leader + (role == Role.ORDER ? ", the order leader" : ""));
    store.start(List.of(leader));
  }

  private void requireSoldOut(PoolLedger.Totals hall, Violations violations)
      throws InterruptedException {
    // The catalog's count of sold seats may lag behind the feed, so poll until the two agree.
    Deadline deadline = Deadline.in(TIMEOUT);
    long inCatalog = check.sales(0).pool(SaleCrowd.HALL).sold();
    while (inCatalog != hall.sold() && !deadline.passed()) {
      deadline.pause(POLL_INTERVAL);
      inCatalog = check.sales(0).pool(SaleCrowd.HALL).sold();
    }
    if (hall.sold() != seats(buyers) || inCatalog != seats(buyers)) {
      violations.add(
          "of "
              + seats(buyers)
              + " seats, buyers have "
              + hall.sold()
              + ", and the catalog has sold "
              + inCatalog);
    }
  }
}
