package toystore.lab.evaluation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import toystore.internal.time.Deadline;
import toystore.lab.evaluation.Measurement.CacheReads;
import toystore.lab.load.LoadReport;
import toystore.lab.load.LoadRun;
import toystore.lab.load.LoadStatistics;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.productfile.ProductCsv;
import toystore.settings.Role;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * Measures the latencies and errors that the clients of a store experience. Each client repeatedly
 * queries a random product and, if it is in stock, buys it with a probability p. At the end, the
 * client reads its orders again. The evaluation measures each value of p in three scenarios: with a
 * cache in the front end, without a cache, and with a cache while order replicas crash.
 *
 * <p>A JVM keeps getting faster for minutes after its start, and a restart makes it slow again.
 * Therefore each scenario has its own store. The three stores run side by side, and the clients use
 * them alternately, for equally long periods.
 */
public final class Evaluation {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);

  /**
   * The number of rounds into which each measurement is split. Every second round takes the
   * measurements in reverse order, so that a steady trend in the stores' speed affects all
   * measurements equally. The number must therefore be even.
   */
  private static final int ROUNDS = 4;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final Plan plan;
  private final Distribution distribution;
  private final Duration ownerTime;
  private final Consumer<String> progress;
  private final Random random;
  private final List<String> findings = new ArrayList<>();

  /**
   * The parameters of an evaluation.
   *
   * @param store the plan from which each scenario's store is started. The evaluation replaces the
   *     products and the overridden settings of this plan with its own
   * @param probabilities the purchase probabilities to measure, each from 0 to 1
   * @param duration how long the clients run for each measurement, in all rounds together
   * @param warmUp how long the clients use each store before the first measurement
   */
  public record Plan(
      ThrowawayStorePlan store,
      int clients,
      List<Double> probabilities,
      Duration duration,
      Duration warmUp,
      long seed) {
    public Plan {
      probabilities = List.copyOf(probabilities);
    }
  }

  private Evaluation(
      Plan plan, Distribution distribution, Duration ownerTime, Consumer<String> progress) {
    this.plan = plan;
    this.distribution = distribution;
    this.ownerTime = ownerTime;
    this.progress = progress;
    this.random = new Random(plan.seed());
  }

  /**
   * Runs the evaluation on three temporary stores, one for each scenario.
   *
   * @param ownerTime how long the evaluation may take to close its stores once this process begins
   *     to shut down; see {@link ThrowawayStore#start(ThrowawayStorePlan, Distribution, Duration)}
   * @param progress receives a line of text for each phase and each measurement
   */
  public static EvaluationReport run(
      Plan plan, Distribution distribution, Duration ownerTime, Consumer<String> progress)
      throws IOException, InterruptedException {
    Evaluation evaluation = new Evaluation(plan, distribution, ownerTime, progress);
    List<EvaluationPoint> points = evaluation.measureAll();
    return new EvaluationReport(
        plan.seed(),
        plan.clients(),
        plan.duration().toMillis() / 1e3,
        Machine.current(),
        points,
        evaluation.findings);
  }

  private List<EvaluationPoint> measureAll() throws IOException, InterruptedException {
    try (ThrowawayStore cached = start(Scenario.CACHE);
        ThrowawayStore uncached = start(Scenario.NO_CACHE);
        ThrowawayStore crashing = start(Scenario.CRASHES)) {
      Map<Scenario, ThrowawayStore> stores = new EnumMap<>(Scenario.class);
      stores.put(Scenario.CACHE, cached);
      stores.put(Scenario.NO_CACHE, uncached);
      stores.put(Scenario.CRASHES, crashing);
      warmUp(List.copyOf(stores.values()));
      List<EvaluationPoint> points = compare(stores);
      points.forEach(point -> progress.accept(point.inWords()));
      for (ThrowawayStore store : stores.values()) {
        verify(store);
      }
      return points;
    }
  }

  private ThrowawayStore start(Scenario scenario) throws IOException, InterruptedException {
    progress.accept("starting a store: " + scenario);
    ThrowawayStorePlan store =
        plan.store()
            .withCatalog(ThrowawayStorePlan.unlimitedStock(ProductCsv.TOYS))
            .withSettings(Map.of("cache.enabled", Boolean.toString(scenario != Scenario.NO_CACHE)));
    return ThrowawayStore.start(store, distribution, ownerTime);
  }

  /**
   * Returns a list that repeats the steps once for each round, and reverses them in every second
   * round. If the stores get steadily faster or slower over time, that trend then affects all steps
   * equally.
   */
  static <T> List<T> inAlternatingOrder(List<T> steps) {
    return IntStream.range(0, ROUNDS)
        .boxed()
        .flatMap(round -> (round % 2 == 0 ? steps : steps.reversed()).stream())
        .toList();
  }

  /**
   * Puts load on each store before the measurements. The first requests of a JVM are slow, because
   * the JIT compiler has not compiled its code yet.
   */
  private void warmUp(List<ThrowawayStore> stores) throws InterruptedException {
    progress.accept("warming up the stores");
    for (ThrowawayStore store : inAlternatingOrder(stores)) {
      Deadline end = Deadline.in(plan.warmUp().dividedBy(ROUNDS));
      findings.addAll(
          load(store, 0.5).run(new LoadStatistics(), () -> !end.passed(), () -> true, _ -> {}));
    }
  }

  private List<EvaluationPoint> compare(Map<Scenario, ThrowawayStore> stores)
      throws IOException, InterruptedException {
    progress.accept("measuring the stores in turns, in " + ROUNDS + " rounds");
    List<Measurement> measurements = new ArrayList<>();
    for (double probability : plan.probabilities()) {
      for (Scenario scenario : Scenario.values()) {
        measurements.add(new Measurement(scenario, probability));
      }
    }
    for (Measurement measurement : inAlternatingOrder(measurements)) {
      ThrowawayStore store = Objects.requireNonNull(stores.get(measurement.scenario));
      if (measurement.scenario == Scenario.CRASHES) {
        runRoundWithCrash(store, measurement);
      } else {
        runRound(store, measurement, new LoadStatistics(), () -> true);
      }
    }
    return measurements.stream()
        .map(Measurement::point)
        .sorted(Comparator.comparing(EvaluationPoint::scenario))
        .toList();
  }

  private LoadRun load(ThrowawayStore store, double probability) {
    return new LoadRun(
        store.frontEnds(),
        ProductCsv.TOYS,
        plan.clients(),
        probability,
        random.nextInt(1_000_000_000),
        REQUEST_TIMEOUT);
  }

  private Duration roundLength() {
    return plan.duration().dividedBy(ROUNDS);
  }

  /**
   * Runs the clients for one round and adds the results to the measurement. The clients continue
   * beyond the length of a round until {@code mayEnd} is true.
   */
  private void runRound(
      ThrowawayStore store,
      Measurement measurement,
      LoadStatistics statistics,
      BooleanSupplier mayEnd)
      throws IOException, InterruptedException {
    LoadRun load = load(store, measurement.probability);
    CacheReads before = CacheReads.of(store.config());
    long begin = System.nanoTime();
    Deadline end = Deadline.in(roundLength());
    findings.addAll(
        load.run(statistics, () -> !end.passed() || !mayEnd.getAsBoolean(), () -> true, _ -> {}));
    Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
    LoadReport report = statistics.report(plan.clients(), load.seed(), elapsed);
    measurement.add(statistics, report, before, CacheReads.of(store.config()));
  }

  /**
   * Runs one round during which an order replica is killed and restarted. The clients keep running
   * at least until the remaining replicas have a leader. They may stop before the killed replica
   * has restarted. If they kept running until then, their additional requests would warm up this
   * store more than the other two stores.
   */
  private void runRoundWithCrash(ThrowawayStore store, Measurement measurement)
      throws IOException, InterruptedException {
    LoadStatistics statistics = new LoadStatistics();
    AtomicBoolean mayEnd = new AtomicBoolean();
    int followerChoice = random.nextInt(Integer.MAX_VALUE);
    try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<KilledReplica> restarted =
          background.submit(() -> {
            KilledReplica crash;
            try {
              crash = kill(store, measurement, statistics, followerChoice);
            } finally {
              mayEnd.set(true);
            }
            store.start(List.of(crash.node()));
            return crash;
          });
      try {
        runRound(store, measurement, statistics, mayEnd::get);
        measurement.crashes.add(restarted.get());
      } finally {
        restarted.cancel(true);
      }
    } catch (ExecutionException e) {
      throw new IOException("a replica could not be crashed and restarted", e.getCause());
    }
  }

  /**
   * Kills an order replica: the leader in every second round, and otherwise a follower. Before the
   * kill, waits until a quarter of the round has passed and, if the clients buy at all, until they
   * have placed an order. After the kill, waits until the remaining replicas have a leader.
   */
  private KilledReplica kill(
      ThrowawayStore store, Measurement measurement, LoadStatistics statistics, int followerChoice)
      throws IOException, InterruptedException {
    Thread.sleep(roundLength().dividedBy(4));
    Deadline purchase = Deadline.in(REQUEST_TIMEOUT);
    while (measurement.probability > 0 && statistics.orders() == 0 && !purchase.passed()) {
      purchase.pause(POLL_INTERVAL);
    }
    String leader = store.awaitLeader(null, ELECTION_TIMEOUT);
    List<String> followers =
        store.names(Role.ORDER).stream().filter(node -> !node.equals(leader)).toList();
    String victim =
        measurement.crashes.size() % 2 == 0
            ? leader
            : followers.get(followerChoice % followers.size());
    KilledReplica crash = new KilledReplica(victim, victim.equals(leader), statistics.orders() > 0);
    store.kill(List.of(victim));
    String _ = store.awaitLeader(victim, ELECTION_TIMEOUT);
    return crash;
  }

  private void verify(ThrowawayStore store) throws InterruptedException {
    Verifier verifier = new Verifier(store.config(), store.client(), VERIFY_TIMEOUT);
    VerifyReport report = verifier.verify();
    findings.addAll(verifier.findings());
    progress.accept(
        String.format(
            Locale.ROOT,
            "compared all replicas and the stock with %d orders: %s",
            report.replicas().getFirst().orders(),
            report.result()));
  }
}
