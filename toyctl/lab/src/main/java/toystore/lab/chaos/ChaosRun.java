package toystore.lab.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import toystore.internal.time.Deadline;
import toystore.lab.check.AcknowledgementTimes;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.check.ExchangeLedger;
import toystore.lab.check.PoolLedger;
import toystore.lab.check.RandomDoors;
import toystore.lab.check.RandomEvents;
import toystore.lab.check.RandomExchanges;
import toystore.lab.check.TicketLedger;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.check.WorkloadProfile;
import toystore.lab.report.ChartScale;
import toystore.lab.report.PurchaseChart;
import toystore.lab.store.ThrowawayStore;
import toystore.settings.Role;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Injects random faults one after the other, until the given time has passed or the store breaks
 * one of its promises (see docs/internals/correctness.md).
 */
public final class ChaosRun {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration LONGEST_FAULT = Duration.ofSeconds(30);
  private static final int FAULTS_BETWEEN_CHECKS = 8;

  /**
   * The number of purchases per client that the store must acknowledge after a fault, before the
   * next fault is injected.
   */
  private static final int RECOVERY_PURCHASES = 5;

  /**
   * The shortest period without acknowledgements that must be visible in the chart. The election of
   * a new leader takes about this long.
   */
  private static final int SHORTEST_VISIBLE_GAP_MS = 400;

  /**
   * How long a healed fault can still make requests fail. The run waits this long before it injects
   * the fault "busy neighbours", in which other processes compete for the CPU. During that fault
   * any failed request is a violation, so the effects of the previous fault must have ended.
   */
  private static final Duration AFTERMATH = Duration.ofSeconds(5);

  private static final int STORM_PURCHASES = 10;
  private static final int STORM_CLIENTS = 4;

  /**
   * The products of the workload. There are ten, so that a product cache with eight entries has to
   * evict entries. The last two products have little stock and sell out.
   */
  static final List<String> PRODUCTS =
      List.of(
          "Tux", "Fox", "Lego", "Whale", "Barbie", "Marbles", "Bicycle", "Kite", "Drum", "Puzzle");

  /**
   * The products that checkouts put into their baskets. "Puzzle" sells out, so checkouts compete
   * with purchases for its last units. "Ticket" has a limit for each customer.
   */
  private static final List<String> IN_BASKETS =
      List.of("Tux", "Fox", "Lego", "Whale", "Kite", "Puzzle", "Ticket");

  /**
   * The limits of a run. The run ends when it reaches either limit.
   *
   * @param duration the longest duration of the run
   * @param faults the largest number of faults
   */
  public record Length(Duration duration, int faults) {}

  private final ChaosExperiment experiment;
  private final ThrowawayStore store;
  private final RandomFaults randomFaults;
  private final List<InjectedFault> faults = new ArrayList<>();
  private final NeighbourCheck neighbours;
  private int halts;

  private ChaosRun(ChaosExperiment experiment, RandomFaults randomFaults) {
    this.experiment = experiment;
    this.store = experiment.store();
    this.randomFaults = randomFaults;
    this.neighbours =
        new NeighbourCheck(experiment.monitor(), this::terms, experiment.timeline()::add);
  }

  /** Returns the initial products of a store for this run, as CSV text. */
  public static String catalog() {
    StringBuilder csv = new StringBuilder("name,price,quantity,limit,restock\n");
    for (int i = 0; i < PRODUCTS.size(); i++) {
      csv.append(PRODUCTS.get(i))
          .append(",9.99,")
          .append(i < 8 ? 1_000_000_000 : 100)
          .append(",0,auto\n");
    }
    return csv.append("Ticket,9.99,100,4,auto\n").toString();
  }

  /**
   * Injects random faults into the store, and reports the results.
   *
   * @param listener receives each line of the timeline
   */
  public static ChaosReport run(
      ThrowawayStore store,
      Length length,
      RandomFaults.Selection selection,
      int clients,
      long seed,
      Consumer<String> listener)
      throws InterruptedException {
    long start = System.nanoTime();
    Duration tenth = length.duration.dividedBy(10);
    RandomFaults randomFaults =
        new RandomFaults(
            store, seed, tenth.compareTo(LONGEST_FAULT) < 0 ? tenth : LONGEST_FAULT, selection);
    try (ChaosExperiment experiment =
            ChaosExperiment.start(
                store, PRODUCTS, WorkloadProfile.READERS, clients, seed, listener);
        CheckoutChecker sales =
            new CheckoutChecker(store.frontEnds(), experiment.monitor().violations());
        RandomEvents events =
            new RandomEvents(store.frontEnds(), experiment.monitor().violations(), seed);
        RandomExchanges hall =
            new RandomExchanges(store.frontEnds(), experiment.monitor().violations(), seed);
        RandomDoors doors = new RandomDoors(store.frontEnds(), experiment.monitor().violations())) {
      sales.startRandom(clients, IN_BASKETS, seed);
      doors.start(Math.ceilDiv(clients, 3), seed);
      ChaosRun chaos = new ChaosRun(experiment, randomFaults);
      chaos.injectUntil(Deadline.in(length.duration), length.faults);
      CheckoutLedger.Totals checkouts = sales.finish();
      PoolLedger.Totals pools = events.finish();
      TicketLedger.Totals tickets = doors.finish(0);
      ExchangeLedger.Totals exchanges = hall.finish();
      PromiseReport proof = experiment.finish().with(checkouts, pools, tickets, exchanges);
      WorkloadMonitor monitor = experiment.monitor();
      return new ChaosReport(
          seed,
          clients,
          store.frontEnds().size(),
          (System.nanoTime() - start) / 1e9,
          FaultEffect.of(chaos.faults, monitor.problems().all(), experiment.timeline()),
          randomFaults.unsupported(),
          chaos.halts,
          chaos.neighbours.elections(),
          monitor.ledger().acknowledged(),
          monitor.reads().sum(),
          monitor.acknowledgements().latencies(),
          monitor.unavailable().sum(),
          monitor.unanswered().sum(),
          monitor.acknowledgements().perSecond(start),
          proof,
          experiment.timeline().events(),
          chaos.chart());
    }
  }

  private void injectUntil(Deadline end, int maxFaults) throws InterruptedException {
    int injected = 0;
    try {
      while (!end.passed()
          && injected < maxFaults
          && experiment.monitor().violations().count() == 0) {
        experiment.awaitPurchases(RECOVERY_PURCHASES);
        injectOne();
        if (++injected % FAULTS_BETWEEN_CHECKS == 0) {
          verify();
        }
      }
      experiment.awaitPurchases(RECOVERY_PURCHASES);
    } catch (InterruptedException _) {
      experiment.endEarly();
    } catch (IOException | ToyctlException e) {
      if (Thread.currentThread().isInterrupted()) {
        // The exception is not a failure of the store. This thread was interrupted, for example by
        // Ctrl-C, and the interrupt made a write or a connection fail.
        experiment.endEarly();
        return;
      }
      // A store that does not recover from a fault also violates a promise.
      experiment.monitor().violations().add(ErrorText.reason(e));
      experiment.timeline().add("the run ends early: " + ErrorText.reason(e));
      experiment.startEndedNodes();
    }
  }

  private void injectOne() throws IOException, InterruptedException {
    RandomFaults.RandomFault next = randomFaults.next(store.awaitLeader(null, ELECTION_TIMEOUT));
    if (!next.kind().equals(RandomFaults.BUSY_NEIGHBOURS)) {
      inject(next);
      return;
    }
    if (!faults.isEmpty() && !faults.getLast().name().equals(next.kind())) {
      Thread.sleep(AFTERMATH);
    }
    neighbours.around(() -> {
      inject(next);
      experiment.awaitPurchases(RECOVERY_PURCHASES);
    });
  }

  private long terms() throws InterruptedException {
    return store.awaitTerm(Role.ORDER, ELECTION_TIMEOUT)
        + store.awaitTerm(Role.CATALOG, ELECTION_TIMEOUT);
  }

  private void inject(RandomFaults.RandomFault next) throws IOException, InterruptedException {
    long injectedMs = nowMs();
    try {
      experiment.inject(
          next.kind(),
          next.fault(),
          next.withRetryStorm()
              ? () -> experiment.retryStorm(STORM_PURCHASES, STORM_CLIENTS)
              : ChaosExperiment.FaultAction.waitFor(next.duration()));
      restartHaltedNodes();
    } finally {
      faults.add(new InjectedFault(next.kind(), next.fault().description(), injectedMs, nowMs()));
    }
  }

  private long nowMs() {
    return experiment.timeline().msOf(System.nanoTime());
  }

  /** Starts each node that has halted. A node halts on purpose, for example when its disk fails. */
  private void restartHaltedNodes() throws IOException, InterruptedException {
    for (String node : store.names()) {
      if (!store.isRunning(node)) {
        halts++;
        experiment.timeline().add(node + " had halted: " + store.exitReason(node));
        store.start(List.of(node));
      }
    }
  }

  private void verify() throws InterruptedException {
    PromiseReport report = experiment.verify();
    if (!report.holds()) {
      report.findings().forEach(experiment.monitor().violations()::add);
    }
    experiment
        .timeline()
        .add("checked: " + (report.holds() ? "all promises hold" : "A PROMISE IS BROKEN"));
  }

  private PurchaseChart chart() {
    FaultTimeline timeline = experiment.timeline();
    AcknowledgementTimes acknowledgements = experiment.monitor().acknowledgements();
    long endMs = timeline.msOf(acknowledgements.lastNanos(timeline.nanosOf(0)));
    long stepMs = ChartScale.stepMs(endMs, SHORTEST_VISIBLE_GAP_MS);
    return new PurchaseChart(
        "A bar shows when a fault was active, and a dashed line marks its beginning.",
        "the start of the load",
        0,
        stepMs,
        acknowledgements.steps(
            timeline.nanosOf(0), timeline.nanosOf(endMs), Duration.ofMillis(stepMs)),
        faults.stream()
            .map(fault ->
                new PurchaseChart.Span(fault.name(), fault.injectedMs(), fault.healedMs(), true))
            .toList());
  }
}
