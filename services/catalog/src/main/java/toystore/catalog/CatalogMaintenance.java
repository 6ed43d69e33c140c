package toystore.catalog;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import toystore.catalog.state.CatalogState;
import toystore.db.log.NotLeaderException;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.OrderCalls;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.time.Deadline;
import toystore.node.cache.ChangePublisher;
import toystore.node.metrics.Meters;
import toystore.node.rpc.LeaderClient;
import toystore.node.timer.RestingTimer;
import toystore.settings.CatalogSettings;

/**
 * Runs the periodic tasks of the catalog leader. The main tasks open and close sales at their
 * times, restock products, resolve doubtful holds, register metrics for new products, and delete
 * old holds that have ended. A hold is <em>doubtful</em> if the order leader has not reported in
 * time whether it was sold or released, so that the catalog must ask.
 *
 * <p>Only one task also runs on a follower. Each catalog replica of a new store loads a list of
 * initial products from a file, and that task frees this list once the products are imported.
 */
final class CatalogMaintenance implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(CatalogMaintenance.class.getName());
  private static final int MAX_DOUBTFUL = 1_000;
  private static final int PRUNES_PER_RETENTION = 1_440;
  private static final Duration MEMORY_CHECK = Duration.ofSeconds(1);
  private static final Duration RESOLVE_INTERVAL = Duration.ofMillis(100);
  private static final Duration CLOCK_INTERVAL = Duration.ofMillis(100);

  /**
   * The longest time between two runs of {@link #clockTimer} or {@link #resolveTimer}. These timers
   * slow down to this interval while they have no work, so they notice a new sale time or a new
   * hold within this time.
   */
  private static final Duration REST = Duration.ofMillis(500);

  private static final Duration SHORTEST_PERIOD = Duration.ofMillis(50);
  private static final Duration METRICS_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CONNECTIONS_INTERVAL = Duration.ofSeconds(10);

  /**
   * How long a restock waits for the outcome of the holds on a product's last units. The order
   * leader normally reports the outcome of a hold within 100 ms.
   */
  private static final Duration RESTOCK_PATIENCE = Duration.ofMillis(500);

  /**
   * The time limit for asking the order leader about doubtful holds. The order leader waits up to
   * 10 s for its Raft log to decide these holds, and then answers with an error. This limit is
   * shorter, because {@link LeaderClient} would send the request again if it had time left after
   * that error.
   */
  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(9);

  private final CatalogOperations operations;
  private final CatalogOpening opening;
  private final CatalogProposer proposer;
  private final CatalogState state;
  private final LeaderClient orders;
  private final CatalogSettings settings;
  private final Counter restocks;
  private final Counter settled;
  private final Counter released;
  private final ScheduledThreadPoolExecutor timer;

  /**
   * The timer that opens and closes sales. It has its own thread, because the other tasks can block
   * while they wait for the order leader, and this must not delay the opening of a sale.
   */
  private final RestingTimer clockTimer;

  private final RestingTimer resolveTimer;

  private static Counter doubtful(MeterRegistry metrics, String outcome) {
    return Meters.counter(
        metrics,
        "toystore.doubtful.holds",
        "Holds whose outcome the catalog had to ask the order log for.",
        "outcome",
        outcome);
  }

  CatalogMaintenance(
      CatalogOperations operations,
      CatalogOpening opening,
      CatalogState state,
      OrderComparison comparison,
      LeaderClient orders,
      StockMetrics stock,
      SaleClock clock,
      ChangePublisher publisher,
      CatalogSettings settings,
      MeterRegistry metrics) {
    this.operations = operations;
    this.opening = opening;
    this.proposer = operations.proposer();
    this.state = state;
    this.orders = orders;
    this.settings = settings;
    this.restocks =
        Meters.counter(
            metrics, "toystore.restocks", "How often the catalog has restocked products.");
    this.settled = doubtful(metrics, "settled");
    this.released = doubtful(metrics, "released");
    this.timer =
        new ScheduledThreadPoolExecutor(
            2, Thread.ofPlatform().daemon().name("catalog-maintenance").factory());
    PeriodicTask freeing = PeriodicTask.named("freeing the first products");
    schedule(MEMORY_CHECK, () -> freeing.run(opening::releaseFirstProducts));
    BooleanSupplier advancing = asLeader("logging sale times", clock::advance);
    this.clockTimer =
        new RestingTimer(
            "sale-clock",
            CLOCK_INTERVAL,
            REST,
            () ->
                advancing.getAsBoolean()
                    && state.products().isDue(clock.nowMs() + REST.toMillis()));
    clockTimer.start();
    every(settings.restockInterval(), "restocking", this::restock);
    // Before release 2.0.0, products refilled automatically by default. This task turns refills off
    // for the products that have them only because of that default. A store in which restocking is
    // disabled skips the task, and leaves its products unchanged. An example is the temporary store
    // in which a backup is checked.
    if (settings.restockTo() > 0) {
      every(METRICS_INTERVAL, "ending default refills", operations.defaultRefills()::end);
    }
    Duration tenth = Collections.max(List.of(SHORTEST_PERIOD, settings.doubtAfter().dividedBy(10)));
    BooleanSupplier resolving = asLeader("resolving doubtful holds", this::resolve);
    this.resolveTimer =
        new RestingTimer(
            "doubtful-holds",
            Collections.min(List.of(RESOLVE_INTERVAL, tenth)),
            Collections.min(List.of(REST, tenth)),
            () -> resolving.getAsBoolean() && state.holds().openCount() > 0);
    resolveTimer.start();
    every(METRICS_INTERVAL, "adding metrics", stock::addNewProducts);
    every(REST, "logging the length of leases", opening::logFirstLeaseLength);
    every(CONNECTIONS_INTERVAL, "keeping connections", publisher::keepConnections);
    every(settings.doubtAfter(), "accounting for orders", comparison::closeGaps);
    every(settings.retention().dividedBy(PRUNES_PER_RETENTION), "pruning", this::prune);
  }

  private void every(Duration period, String name, PeriodicTask.Step step) {
    BooleanSupplier task = asLeader(name, step);
    schedule(
        period,
        () -> {
          var _ = task.getAsBoolean();
        });
  }

  private void schedule(Duration period, Runnable task) {
    long periodMs = Math.max(SHORTEST_PERIOD.toMillis(), period.toMillis());
    timer.scheduleWithFixedDelay(task, periodMs, periodMs, TimeUnit.MILLISECONDS);
  }

  /**
   * Returns a task that runs the step only while this node leads. The task returns whether this
   * node leads.
   */
  private BooleanSupplier asLeader(String name, PeriodicTask.Step step) {
    PeriodicTask task = PeriodicTask.named(name);
    return () -> task.call(() -> runAsLeader(step), true);
  }

  private boolean runAsLeader(PeriodicTask.Step step) throws Exception {
    if (!opening.leads()) {
      return false;
    }
    try {
      step.run();
    } catch (NotLeaderException _) {
      // The next leader does this work.
    }
    return true;
  }

  private void restock() throws Exception {
    if (operations.restocker().restock(settings.restockTo(), RESTOCK_PATIENCE)) {
      restocks.increment();
    }
  }

  /**
   * Asks the order leader for the outcomes of the doubtful holds, and applies these outcomes. Only
   * the order log may decide whether such a hold is sold or released. This is step 7 of a purchase
   * (docs/internals/design/purchase.md).
   */
  private void resolve() throws Exception {
    List<Hold.InDoubt> doubtful =
        state
            .holds()
            .doubtful(
                Math.max(
                    operations.holds().doubtBeforeMs(),
                    proposer.timeMs() - settings.doubtAfter().toMillis()),
                MAX_DOUBTFUL);
    if (doubtful.isEmpty()) {
      return;
    }
    Hold.Report outcomes =
        orders.ask(
            OrderCalls.RESOLUTIONS.with(new Hold.InDoubtBatch(doubtful)),
            Deadline.in(RESOLVE_TIMEOUT));
    if (outcomes.isEmpty()) {
      // The answer is empty if each of these holds is used by a journal record, such as the
      // reservation of a checkout. The order leader sends the stock changes of journal records in
      // other calls, and the holds end when the catalog applies those changes.
      return;
    }
    operations.holds().hold(new Hold.Batch(List.of(), outcomes));
    settled.increment(outcomes.settled().size());
    released.increment(outcomes.released().size());
    LOG.log(
        Level.INFO,
        "{0} doubtful holds: {1} settled, {2} released",
        doubtful.size(),
        outcomes.settled().size(),
        outcomes.released().size());
  }

  private void prune() throws Exception {
    operations.holds().prune(proposer.timeMs() - settings.retention().toMillis());
  }

  @Override
  public void close() {
    timer.shutdown();
    clockTimer.close();
    resolveTimer.close();
  }
}
