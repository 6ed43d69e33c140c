package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.StoreException;
import toystore.lab.chaos.ChaosExperiment;
import toystore.lab.chaos.PromiseReport;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.RandomDoors;
import toystore.lab.check.RandomEvents;
import toystore.lab.check.RandomExchanges;
import toystore.lab.check.Violations;
import toystore.lab.check.WorkloadProfile;
import toystore.lab.faults.DiskFault;
import toystore.lab.faults.KillFault;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.LoopDisk;
import toystore.lab.faults.NetworkFault;
import toystore.lab.faults.PauseFault;
import toystore.lab.faults.PowerLossFault;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.Role;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.suites.LongSuite;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Tests the checkers. The test plants each bug in the real processes, and the checkers must find
 * the bug. Without a bug, the same checkers must find no violation.
 */
@LongSuite.Faults
class PlantedBugsTest {
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");
  private static final int CLIENTS = 6;

  @TempDir private Path temp = Path.of("");

  @FunctionalInterface
  private interface FaultInjection {
    void into(ChaosExperiment experiment) throws IOException, InterruptedException;
  }

  /** Injects faults until the checkers find a violation, but at most the given number of times. */
  private static PromiseReport check(
      ThrowawayStorePlan plan, WorkloadProfile profile, int tries, FaultInjection injection)
      throws IOException, InterruptedException {
    System.out.println("seed " + plan.seed());
    try (ThrowawayStore store = ThrowawayStore.start(plan);
        ChaosExperiment experiment =
            ChaosExperiment.start(
                store, PRODUCTS, profile, CLIENTS, plan.seed(), line -> System.out.println(line))) {
      for (int i = 0; i < tries; i++) {
        experiment.awaitPurchases(5);
        try {
          injection.into(experiment);
          experiment.awaitPurchases(5);
        } catch (ToyctlException e) {
          experiment.monitor().violations().add(String.valueOf(e.getMessage()));
        }
        PromiseReport report = experiment.verify();
        if (!report.holds()) {
          System.out.println(report);
          return report;
        }
      }
      return experiment.finish();
    }
  }

  /** If the test ends early, the logs of the nodes stay, each with a thread dump. */
  private static ThrowawayStore startKeepingFiles(ThrowawayStorePlan plan)
      throws IOException, InterruptedException {
    ThrowawayStore store = ThrowawayStore.start(plan);
    store.keepFiles(true);
    return store;
  }

  private static ThrowawayStorePlan plan() {
    return ThrowawayStorePlan.minimal(System.nanoTime());
  }

  @Test
  @DisplayName("The checkers find an order log that forgets order ids")
  void findsForgottenOrderIds() throws Exception {
    Path classes = PlantedBug.FORGOTTEN_ORDER_IDS.plant(temp);
    // Waits until a client has seen a duplicate, because the check reads the log only once.
    PromiseReport report =
        check(
            plan().withOverridingClasses(List.of(classes)),
            WorkloadProfile.BUYERS,
            1,
            experiment ->
                await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> experiment.monitor().violations().count() > 0));

    assertThat(report.ledger().duplicated()).isPositive();
    assertThat(report.findings())
        .anyMatch(finding -> finding.contains("the same key was answered"));
  }

  @Test
  @DisplayName("The checkers find an order log that resolves holds without writing tombstones")
  void findsMissingTombstone() throws Exception {
    Path classes = PlantedBug.MISSING_TOMBSTONE.plant(temp);
    // With these settings, a hold is doubtful after 100 ms. So holds become doubtful while the
    // order leader is paused for 600 ms. The election timeout is longer than the pause, so the same
    // leader then resolves these holds.
    ThrowawayStorePlan impatient =
        plan()
            .withOverridingClasses(List.of(classes))
            .withSettings(
                Map.of(
                    "catalog.doubt-after", "100ms",
                    "raft.election-timeout-min", "1500ms",
                    "raft.election-timeout-max", "2s"));

    PromiseReport report =
        check(
            impatient,
            WorkloadProfile.BUYERS.withPause(Duration.ofMillis(1)),
            40,
            experiment ->
                experiment.inject(
                    new PauseFault(
                        experiment.store(),
                        experiment.store().awaitLeader(null, Duration.ofSeconds(20))),
                    ChaosExperiment.FaultAction.waitFor(Duration.ofMillis(600))));

    assertThat(report.stockExact()).isFalse();
  }

  @Test
  @DisplayName("The checkers find an entry that is applied in two transactions")
  void findsTornApply() throws Exception {
    Path classes = PlantedBug.TORN_APPLY.plant(temp);
    PromiseReport report =
        check(
            plan().withOverridingClasses(List.of(classes)),
            WorkloadProfile.BUYERS,
            6,
            experiment ->
                experiment.inject(new KillFault(experiment.store(), List.of("order-1")), () -> {}));

    assertThat(report.holds()).isFalse();
    assertThat(report.replicasEqual()).isFalse();
  }

  @Test
  @DisplayName("The checkers find a cache that ignores invalidations")
  void findsIgnoredInvalidations() throws Exception {
    Path classes = PlantedBug.IGNORED_INVALIDATIONS.plant(temp);
    PromiseReport report =
        check(
            plan().withOverridingClasses(List.of(classes)),
            WorkloadProfile.READERS,
            3,
            experiment -> {});

    assertThat(report.findings()).anyMatch(finding -> finding.startsWith("stale read"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("The checkers find each kind of stale read if the replicas skip the barrier")
  void findsASkippedBarrier(String engine) throws Exception {
    List<String> kinds =
        List.of(
            "was not found after a client had observed it",
            "stale read of the state",
            "stale read of the valid tickets",
            "stale read of the cancelled units");
    Predicate<List<String>> hasAll = found -> kinds.stream().allMatch(found.toString()::contains);
    ThrowawayStorePlan plan =
        plan().withOverridingClasses(Role.ORDER, PlantedBug.SKIPPED_BARRIER.plant(temp));

    assertThat(readAtLaggingFollowers(plan, engine, hasAll).toString()).contains(kinds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("With the barrier, the checkers find no stale read at followers that lag")
  void findsNoStaleReadWithTheBarrier(String engine) throws Exception {
    assertThat(readAtLaggingFollowers(plan(), engine, _ -> true)).isEmpty();
  }

  /**
   * Delays all that the order leader sends to its followers. A client then has its answer long
   * before any follower learns of the commit. The election timeout is much longer than the delay.
   *
   * @param enough whether these findings end the search after a round of shopping
   */
  private List<String> readAtLaggingFollowers(
      ThrowawayStorePlan plan, String engine, Predicate<List<String>> enough) throws Exception {
    System.out.println("seed " + plan.seed());
    Map<String, String> settings =
        Map.of(
            "replication.engine", engine,
            "raft.election-timeout-min", "1500ms",
            "raft.election-timeout-max", "2s");
    WorkloadProfile profile = new WorkloadProfile(0.2, 1, 0, 3, Duration.ofMillis(20));
    Random seeds = new Random(plan.seed());
    List<String> findings = new ArrayList<>();
    // On Ratis, the followers would otherwise get reads only while the leader is silent or unknown.
    Path inTurns =
        PlantedFault.in("frontend/leader/OrderReader.java", "leaderFirst ?", "false ?")
            .plant(Files.createTempDirectory(temp, "frontend"));
    try (ThrowawayStore store =
            ThrowawayStore.start(
                plan.withOverridingClasses(Role.FRONTEND, inTurns)
                    .withNetworkFaults()
                    .withSettings(settings));
        ChaosExperiment experiment =
            ChaosExperiment.start(store, PRODUCTS, profile, CLIENTS, plan.seed(), _ -> {})) {
      for (int round = 0; round < 10 && (round == 0 || !enough.test(findings)); round++) {
        experiment.inject(
            NetworkFault.outgoing(
                store.network().orElseThrow(),
                store.awaitLeader(null, Duration.ofMinutes(1)),
                store.names(Role.ORDER),
                LinkConditions.slow(Duration.ofMillis(200), Duration.ZERO)),
            () -> findings.addAll(shop(store, seeds.nextLong())));
        findings.addAll(experiment.monitor().violations().first());
      }
    }
    return findings;
  }

  /** Each round has its own violations, because only the first ones have a description. */
  private static List<String> shop(ThrowawayStore store, long seed) throws InterruptedException {
    Violations violations = new Violations();
    try (CheckoutChecker sales = new CheckoutChecker(store.frontEnds(), violations)) {
      sales.startRandom(2 * CLIENTS, PRODUCTS, seed);
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() ->
              violations.count() > violations.first().size()
                  || sales.totals().count("checkout.reserved") >= 100);
      return violations.first();
    } catch (StoreException e) {
      // The checker first asks for the end of the feed, for which the front end reads at two
      // replicas. If the second one lags and skips the barrier, it rejects the first one's cursor.
      if (e.status() != 410) {
        throw e;
      }
      return List.of("stale read of the feed: " + e.getMessage());
    }
  }

  @ParameterizedTest
  @CsvSource({"IGNORED_DRAW, had its turn before", "IGNORED_OPENING, before the opening"})
  @DisplayName("The checkers find a sale that ignores its draw or its opening")
  void findsAnUnfairSale(PlantedBug bug, String finding) throws Exception {
    ThrowawayStorePlan plan = plan().withOverridingClasses(List.of(bug.plant(temp)));
    System.out.println("seed " + plan.seed());
    Violations violations = new Violations();
    try (ThrowawayStore store = startKeepingFiles(plan);
        RandomEvents events = new RandomEvents(store.frontEnds(), violations, plan.seed())) {
      var _ = events.finish();
      store.keepFiles(false);
    }
    assertThat(violations.first()).anyMatch(found -> found.contains(finding));
  }

  @ParameterizedTest
  @CsvSource({
    "OLD_CODE_ADMITS, the rules give Refused[reason=replaced]",
    "COPY_ADMITS, the rules give Refused[reason=already_admitted]",
    "AMOUNT_NOT_REPORTED, refunded cents of"
  })
  @DisplayName("The checkers find a door that admits too many, and a report with wrong refunds")
  void findsAWrongTicket(PlantedBug bug, String finding) throws Exception {
    ThrowawayStorePlan plan = plan().withOverridingClasses(List.of(bug.plant(temp)));
    System.out.println("seed " + plan.seed());
    Violations violations = new Violations();
    try (ThrowawayStore store = startKeepingFiles(plan);
        RandomDoors doors = new RandomDoors(store.frontEnds(), violations)) {
      doors.start(CLIENTS, plan.seed());
      var _ = doors.finish(48);
      store.keepFiles(false);
    }
    assertThat(violations.first()).anyMatch(found -> found.contains(finding));
  }

  @ParameterizedTest
  @CsvSource({
    "OLD_TICKETS_STAY, both the old and the new",
    "NO_NEW_TICKETS, neither the old nor the new",
    "REFUSAL_EXCHANGES, a refused exchange has taken effect",
    "KEPT_PLACES_FREED, is oversold",
    "EXCHANGE_AT_PRICE, wrong money"
  })
  @DisplayName("The checkers find half an exchange, a false refusal, lost places and wrong money")
  void findsAWrongExchange(PlantedBug bug, String finding) throws Exception {
    ThrowawayStorePlan plan = plan().withOverridingClasses(List.of(bug.plant(temp)));
    System.out.println("seed " + plan.seed());
    Violations violations = new Violations();
    try (ThrowawayStore store = startKeepingFiles(plan);
        RandomExchanges hall = new RandomExchanges(store.frontEnds(), violations, plan.seed())) {
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> violations.count() > 0 || hall.totals().exchanged() > 100);
      // A store that is so wrong may have halted, and the last checks would wait for it.
      if (violations.count() == 0) {
        var _ = hall.finish();
      }
      store.keepFiles(false);
    }
    assertThat(violations.first()).anyMatch(found -> found.contains(finding));
  }

  @Test
  @DisplayName("The checkers find skipped syncs after a power loss")
  void findsSkippedSyncsAfterPowerLoss() throws Exception {
    ThrowawayStorePlan plan = plan().withAllFaults();
    List<String> nodes = List.of("order-1", "order-2", "order-3");

    PromiseReport report =
        check(
            plan,
            WorkloadProfile.BUYERS,
            1,
            experiment -> {
              ThrowawayStore store = experiment.store();
              assumeThat(store.loopDisks()).as("needs root and loop devices").isNotEmpty();
              assumeThat(store.diskFaultLibraries()).as("needs Linux and gcc").isNotEmpty();
              store
                  .diskFaultLibraries()
                  .forEach((node, library) ->
                      new DiskFault(store, node, library, new DiskFault.SkippedSyncs()).inject());
              experiment.awaitPurchases(20);
              Map<String, LoopDisk> disks = store.loopDisks();
              disks.keySet().retainAll(nodes);
              experiment.inject(PowerLossFault.losingAll(store, disks), () -> {});
            });

    assertThat(report.ledger().lost()).isPositive();
  }

  @Test
  @DisplayName("Without a bug, the checkers find no violation under the same faults")
  void findsNothingWithoutABug() throws Exception {
    PromiseReport report =
        check(
            plan().withAllFaults(),
            WorkloadProfile.BUYERS,
            1,
            experiment -> {
              ThrowawayStore store = experiment.store();
              if (store.loopDisks().isEmpty()) {
                experiment.inject(new KillFault(store, store.names(Role.ORDER)), () -> {});
              } else {
                experiment.inject(PowerLossFault.losingAll(store, store.loopDisks()), () -> {});
              }
            });

    assertThat(report.findings()).isEmpty();
    assertThat(report.holds()).isTrue();
  }
}
