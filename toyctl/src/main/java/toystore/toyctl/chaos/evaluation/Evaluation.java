package toystore.toyctl.chaos.evaluation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import toystore.client.Deadline;
import toystore.config.Role;
import toystore.toyctl.chaos.load.LoadRun;
import toystore.toyctl.chaos.load.LoadStatistics;
import toystore.toyctl.chaos.store.ThrowawayStore;
import toystore.toyctl.chaos.store.ThrowawayStorePlan;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * Measures what clients of a store experience. Each client queries a random product, and buys it
 * with a probability p if it is in stock. At the end, it reads its orders again. The evaluation
 * measures each p with a cache in the front end, without a cache, and with a cache while random
 * order replicas crash.
 */
public final class Evaluation {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  private final Plan plan;
  private final Distribution distribution;
  private final Duration ownerTime;
  private final Consumer<String> progress;
  private final Random random;
  private final List<EvaluationPoint> points = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();

  /**
   * What an evaluation measures.
   *
   * @param store the store, without settings of its own
   * @param probabilities the values of p, each from 0 to 1
   * @param duration how long the clients run for each measurement
   */
  public record Plan(
      ThrowawayStorePlan store,
      int clients,
      List<Double> probabilities,
      Duration duration,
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
   * Runs the evaluation on two throwaway stores, one after the other.
   *
   * @param ownerTime see {@link ThrowawayStore#start(ThrowawayStorePlan, Distribution, Duration)}
   * @param progress receives a line for each measurement
   */
  public static EvaluationReport run(
      Plan plan, Distribution distribution, Duration ownerTime, Consumer<String> progress)
      throws IOException, InterruptedException {
    Evaluation evaluation = new Evaluation(plan, distribution, ownerTime, progress);
    evaluation.measure(List.of(Scenario.CACHE, Scenario.CRASHES), true);
    evaluation.measure(List.of(Scenario.NO_CACHE), false);
    return new EvaluationReport(
        plan.seed(),
        plan.clients(),
        plan.duration().toMillis() / 1e3,
        Machine.current(),
        evaluation.points,
        evaluation.findings);
  }

  private void measure(List<Scenario> scenarios, boolean cache)
      throws IOException, InterruptedException {
    progress.accept("starting a store " + (cache ? "with" : "without") + " a cache");
    ThrowawayStorePlan store =
        plan.store()
            .withCatalog(ThrowawayStorePlan.unlimitedStock(ThrowawayStorePlan.SHIPPED_PRODUCTS))
            .withSettings(Map.of("cache.enabled", Boolean.toString(cache)));
    try (ThrowawayStore running = ThrowawayStore.start(store, distribution, ownerTime)) {
      warmUp(running);
      for (Scenario scenario : scenarios) {
        for (double probability : plan.probabilities()) {
          EvaluationPoint point = measure(running, scenario, probability);
          points.add(point);
          progress.accept(point.inWords());
        }
      }
      verify(running);
    }
  }

  /** The first requests of a process are slow, because its code is not compiled yet. */
  private void warmUp(ThrowawayStore store) throws InterruptedException {
    Duration length = plan.duration().compareTo(WARM_UP) < 0 ? plan.duration() : WARM_UP;
    Deadline end = Deadline.in(length);
    findings.addAll(load(store, 0.5).run(new LoadStatistics(), () -> !end.passed(), () -> true));
  }

  private LoadRun load(ThrowawayStore store, double probability) {
    return new LoadRun(
        store.frontEnds(),
        ThrowawayStorePlan.SHIPPED_PRODUCTS,
        plan.clients(),
        probability,
        random.nextInt(1_000_000_000),
        REQUEST_TIMEOUT);
  }

  private EvaluationPoint measure(ThrowawayStore store, Scenario scenario, double probability)
      throws IOException, InterruptedException {
    LoadStatistics statistics = new LoadStatistics();
    LoadRun load = load(store, probability);
    long begin = System.nanoTime();
    Deadline end = Deadline.in(plan.duration());
    if (scenario != Scenario.CRASHES) {
      findings.addAll(load.run(statistics, () -> !end.passed(), () -> true));
      return point(scenario, probability, load, statistics, begin, List.of());
    }
    try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture<List<String>> crashes = new CompletableFuture<>();
      var _ = background.submit(() -> crashUntil(end, store, crashes));
      findings.addAll(load.run(statistics, () -> !crashes.isDone() || !end.passed(), () -> true));
      return point(scenario, probability, load, statistics, begin, crashes.get());
    } catch (ExecutionException e) {
      throw new IOException("a replica could not be crashed and restarted", e.getCause());
    }
  }

  private EvaluationPoint point(
      Scenario scenario,
      double probability,
      LoadRun load,
      LoadStatistics statistics,
      long begin,
      List<String> crashed) {
    return new EvaluationPoint(
        scenario,
        probability,
        crashed,
        statistics.report(
            plan.clients(), load.seed(), Duration.ofNanos(System.nanoTime() - begin)));
  }

  /**
   * Kills and restarts random order replicas, at least one. The first victim of the evaluation is
   * the leader.
   */
  private void crashUntil(
      Deadline end, ThrowawayStore store, CompletableFuture<List<String>> result) {
    List<String> crashed = new ArrayList<>();
    try {
      do {
        String leader = store.awaitLeader(null, ELECTION_TIMEOUT);
        List<String> replicas = store.names(Role.ORDER);
        boolean first = points.stream().allMatch(point -> point.crashes().isEmpty());
        String victim =
            first && crashed.isEmpty() ? leader : replicas.get(random.nextInt(replicas.size()));
        store.kill(List.of(victim));
        crashed.add(victim + (victim.equals(leader) ? " (leader)" : ""));
        String _ = store.awaitLeader(victim, ELECTION_TIMEOUT);
        store.start(List.of(victim));
      } while (!end.passed());
      result.complete(List.copyOf(crashed));
    } catch (IOException | InterruptedException | RuntimeException e) {
      result.completeExceptionally(e);
    }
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
