package toystore.lab.missing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.lab.chaos.ChaosExperiment;
import toystore.lab.chaos.ChaosExperiment.FaultAction;
import toystore.lab.check.WorkloadProfile;
import toystore.lab.faults.KillFault;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.LoopDisk;
import toystore.lab.faults.NetworkFault;
import toystore.lab.faults.PowerLossFault;
import toystore.lab.store.StoreExperiment;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.Role;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Distribution;

/**
 * Demonstrates why the store needs one of its safety mechanisms (a {@link MissingPart}). The demo
 * starts a temporary store with that mechanism disabled, injects the fault against which the
 * mechanism protects, and checks all of the store's guarantees (its promises). If nothing is
 * disabled, the demo injects the faults for all mechanisms, and the store must keep every promise.
 */
public final class MissingPartDemo {
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");
  private static final int CLIENTS = 6;
  private static final int ATTEMPTS = 8;
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The shortest time for which the order leader stays cut off from its followers while clients buy
   * from it.
   */
  private static final Duration SHORTEST_CUT = Duration.ofSeconds(2);

  /**
   * How long clients read from a front end that is cut off from the catalog, after its cache may
   * have become stale.
   */
  private static final Duration STALE_READS = Duration.ofSeconds(1);

  /**
   * The time limit of each step of the final check if a mechanism is disabled. The check waits for
   * the replicas to catch up. In the demo without the quorum rule, one replica never does, so the
   * limit is short. It cannot be much shorter, because the other replicas need several seconds to
   * answer on a busy machine.
   */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The workload of every demo except the one that disables the expiry of leases. It makes few
   * purchases per second, so that few orders are lost and the report, which lists a limited number
   * of findings, can show them all. Many purchases repeat an earlier purchase with the same key.
   */
  private static final WorkloadProfile BUYERS =
      new WorkloadProfile(0.7, 0.2, 0.3, 3, Duration.ofMillis(40));

  /**
   * The workload of the demo that disables the expiry of leases. Purchases, which invalidate cached
   * products, are so rare that the caches contain most products most of the time.
   */
  private static final WorkloadProfile READERS =
      new WorkloadProfile(0.05, 0, 0, 3, Duration.ofMillis(5));

  private final MissingPart missing;
  private final long seed;
  private final Consumer<String> listener;

  /**
   * Creates a demo without starting it.
   *
   * @param listener receives a line of text for each event of the experiment
   */
  public MissingPartDemo(MissingPart missing, long seed, Consumer<String> listener) {
    this.missing = missing;
    this.seed = seed;
    this.listener = listener;
  }

  /**
   * Runs the demo.
   *
   * @param configFile the settings file of the user, or null for the shipped settings
   * @param ownerTime how long the demo may continue after this process has begun to shut down
   * @param result receives the report
   * @return whether the outcome is as expected: a store with a disabled mechanism broke a promise,
   *     or a complete store kept all promises
   */
  public boolean run(
      Distribution distribution,
      @Nullable Path configFile,
      Duration ownerTime,
      Consumer<MissingPartReport> result)
      throws IOException, InterruptedException {
    Path changes = Files.createTempDirectory("toystore-changes");
    try {
      missing.writeChangesTo(changes);
      // Disable the mechanism at once, unless it is the quorum rule, by which a commit needs a
      // majority. Without that rule, any change of leader can damage the store: the old leader may
      // have committed entries that the other replicas never accept. On a busy machine, the leader
      // can change while the store is still starting. So the quorum rule is disabled only just
      // before the demo injects its fault.
      if (missing != MissingPart.QUORUM) {
        ChangedFile.disableMethodsIn(changes);
      }
      return StoreExperiment.run(
          plan(changes).withConfigFile(configFile),
          distribution,
          ownerTime,
          store -> {
            MissingPartReport report = run(store, changes);
            result.accept(report);
            return report.asExpected();
          });
    } finally {
      DurableFiles.deleteTree(changes);
    }
  }

  private ThrowawayStorePlan plan(Path changes) {
    ThrowawayStorePlan minimal =
        ThrowawayStorePlan.minimal(seed).withOverridingClasses(missing.role(), changes);
    return switch (missing) {
      case NOTHING ->
          ThrowawayStorePlan.minimal(seed).withFrontEnds(2).withNetworkFaults().withLoopDisks();
      case FSYNC -> minimal.withLoopDisks();
      case QUORUM -> minimal.withNetworkFaults();
      case DUPLICATE_CHECK -> minimal;
      case LEASE -> minimal.withFrontEnds(2).withNetworkFaults();
    };
  }

  private MissingPartReport run(ThrowawayStore store, Path changes)
      throws IOException, InterruptedException {
    try (ChaosExperiment experiment =
        ChaosExperiment.start(
            store,
            PRODUCTS,
            missing == MissingPart.LEASE ? READERS : BUYERS,
            CLIENTS,
            seed,
            listener)) {
      experiment.awaitPurchases(5);
      switch (missing) {
        case NOTHING -> {
          cutOffOrderLeader(experiment);
          cutOffFrontEnd(experiment);
          losePower(experiment);
        }
        case FSYNC ->
            repeatUntilNoticed(
                experiment,
                () -> {
                  losePower(experiment);
                  experiment.awaitPurchases(2);
                });
        case QUORUM -> {
          ChangedFile.disableMethodsIn(changes);
          cutOffOrderLeader(experiment);
        }
        // No fault needs to be injected, because the clients already repeat purchases.
        case DUPLICATE_CHECK -> repeatUntilNoticed(experiment, () -> {});
        case LEASE -> repeatUntilNoticed(experiment, () -> cutOffFrontEnd(experiment));
      }
      experiment.awaitPurchases(2);
      return MissingPartReport.of(
          missing,
          missing == MissingPart.NOTHING ? experiment.finish() : experiment.finish(CHECK_TIMEOUT));
    }
  }

  /**
   * Repeats a fault until a client has noticed the broken promise, but at most {@link #ATTEMPTS}
   * times.
   *
   * <p>A single attempt can be harmless by chance. In the lease demo, a product may be missing from
   * the cache when the front end is cut off from the catalog. Each client of that front end soon
   * asks for this product and blocks, so it reads no stale product. In the fsync demo, the kernel
   * may write the unsynced orders to the disk just before the power fails.
   */
  private void repeatUntilNoticed(ChaosExperiment experiment, FaultAction fault)
      throws IOException, InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      fault.run();
      if (experiment.monitor().ledger().hasReusedNumber()
          || !missing.evidence(experiment.monitor().violations().first()).isEmpty()) {
        return;
      }
      experiment.awaitPurchases(5);
    }
  }

  /**
   * Cuts the order leader off from the other order replicas for a while. The leader can still reach
   * the front end and the catalog.
   */
  private static void cutOffOrderLeader(ChaosExperiment experiment)
      throws IOException, InterruptedException {
    ThrowawayStore store = experiment.store();
    String leader = store.awaitLeader(null, ELECTION_TIMEOUT);
    cutOff(
        experiment,
        leader,
        store.names(Role.ORDER),
        () -> {
          Thread.sleep(SHORTEST_CUT);
          // Keep the cut until another replica has become the leader. Otherwise the old leader
          // would replicate its orders after the cut, and no order would be lost.
          var _ = store.awaitLeader(leader, ELECTION_TIMEOUT);
        });
  }

  /**
   * Cuts one front end off from the catalog for a while, so that it receives no cache
   * invalidations. The front end can still reach the order replicas.
   */
  private static void cutOffFrontEnd(ChaosExperiment experiment)
      throws IOException, InterruptedException {
    ThrowawayStore store = experiment.store();
    cutOff(
        experiment,
        store.names(Role.FRONTEND).getLast(),
        store.names(Role.CATALOG),
        () -> {
          // The catalog cannot invalidate this front end's cache during the cut. So it delays the
          // first purchase until the front end's lease has expired. Wait for that purchase, because
          // the cache can be stale only afterwards.
          experiment.awaitPurchases(1);
          Thread.sleep(STALE_READS);
        });
  }

  private static void cutOff(
      ChaosExperiment experiment, String node, List<String> others, FaultAction meanwhile)
      throws IOException, InterruptedException {
    experiment.inject(
        NetworkFault.bothWays(
            experiment.store().network().orElseThrow(), node, others, LinkConditions.CUT),
        meanwhile);
  }

  private void losePower(ChaosExperiment experiment) throws IOException, InterruptedException {
    ThrowawayStore store = experiment.store();
    List<String> replicas = store.names(Role.ORDER);
    Map<String, LoopDisk> disks = store.loopDisks();
    disks.keySet().retainAll(replicas);
    if (!disks.isEmpty()) {
      experiment.inject(PowerLossFault.losingAll(store, disks), () -> {});
    } else if (missing == MissingPart.NOTHING) {
      experiment.inject(new KillFault(store, replicas), () -> {});
    } else {
      throw new ToyctlException(
          ExitCode.FAILED,
          "power loss",
          "this machine cannot simulate a power loss, because that needs root and loop devices",
          null);
    }
  }
}
