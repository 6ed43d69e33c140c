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
 * Starts a throwaway store without one part, injects the fault for which the store needs this part,
 * and checks all promises. A complete store gets all these faults, and must keep all promises.
 */
public final class MissingPartDemo {
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");
  private static final int CLIENTS = 6;
  private static final int ATTEMPTS = 8;
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

  /** How long clients can buy from a leader that is cut off. */
  private static final Duration SHORTEST_CUT = Duration.ofSeconds(2);

  /** How long clients read from a front end that is cut off. */
  private static final Duration STALE_READS = Duration.ofSeconds(1);

  /**
   * Without a quorum, one replica never catches up, so the check should not wait long for it. On a
   * busy machine, the other replicas need some seconds to answer.
   */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Few purchases a second, so that the list of findings is short enough to contain each lost
   * order. Many of the purchases are repetitions.
   */
  private static final WorkloadProfile BUYERS =
      new WorkloadProfile(0.7, 0.2, 0.3, 3, Duration.ofMillis(40));

  /** So few purchases that caches contain most products most of the time. */
  private static final WorkloadProfile READERS =
      new WorkloadProfile(0.05, 0, 0, 3, Duration.ofMillis(5));

  private final MissingPart missing;
  private final long seed;
  private final Consumer<String> listener;

  /**
   * @param listener receives each line of the timeline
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
   * @return whether the result is as expected: without a part, the store broke a promise; complete,
   *     it kept all promises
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
      // Without a quorum, any change of the leader can leave the old leader with committed entries
      // that the others never accept. On a busy machine, this can happen while the store starts.
      // Therefore the quorum stays until the fault.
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
        // The clients repeat purchases, and this store needs no other fault.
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
   * times. One attempt can be harmless by chance. For example, if a cache lacks one product when
   * its front end is cut off, all its clients soon wait for this product, and read no stale one. Or
   * the kernel writes unsynced orders to a disk just before the power fails.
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

  /** The leader still reaches the front end and the catalog, but no other order replica. */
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
          // Without a successor, the old leader would replicate its orders after the cut.
          var _ = store.awaitLeader(leader, ELECTION_TIMEOUT);
        });
  }

  /** The front end still reaches the order replicas, but the catalog cannot send invalidations. */
  private static void cutOffFrontEnd(ChaosExperiment experiment)
      throws IOException, InterruptedException {
    ThrowawayStore store = experiment.store();
    cutOff(
        experiment,
        store.names(Role.FRONTEND).getLast(),
        store.names(Role.CATALOG),
        () -> {
          // The first purchase waits until the lease of the front end has ended. Only after this
          // purchase can the cache of the front end be stale.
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
