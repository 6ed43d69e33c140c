package toystore.lab.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import toystore.lab.check.AcknowledgementTimes;
import toystore.lab.check.LatencySummary;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.check.WorkloadProfile;
import toystore.lab.store.ThrowawayStore;
import toystore.toyctl.cluster.ToyctlException;

/** Repeatedly kills a node of a throwaway store under load, and measures what clients notice. */
public final class CrashDemo {
  /**
   * A special value for the name of the node to kill. It selects the order replica that is the
   * leader at the time of each kill.
   */
  public static final String LEADER = "leader";

  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);

  /**
   * The number of acknowledged purchases per client for which the demo waits before a kill and
   * after a restart. After so many purchases, it considers the load steady.
   */
  private static final int STEADY = 5;

  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");

  private final ChaosExperiment experiment;
  private final ThrowawayStore store;
  private final AcknowledgementTimes acknowledgements;
  private final String target;
  private final List<Crash> crashes = new ArrayList<>();

  private CrashDemo(ChaosExperiment experiment, String target) {
    this.experiment = experiment;
    this.store = experiment.store();
    this.acknowledgements = experiment.monitor().acknowledgements();
    this.target = target;
  }

  /**
   * Kills and restarts the node {@code target} the given number of times. Before each kill, this
   * method waits until the load is steady and the previously killed node has caught up.
   *
   * <p>A leader transfers its leadership to a restarted replica that has a higher id. This method
   * does not wait for such a transfer to end, so the next kill can happen during the transfer.
   *
   * @param listener receives each line of the timeline
   */
  public static CrashDemoReport run(
      ThrowawayStore store,
      String target,
      int times,
      int clients,
      long seed,
      Consumer<String> listener)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (ChaosExperiment experiment =
        ChaosExperiment.start(store, PRODUCTS, WorkloadProfile.BUYERS, clients, seed, listener)) {
      CrashDemo demo = new CrashDemo(experiment, target);
      demo.crash(times);
      PromiseReport proof = experiment.finish();
      WorkloadMonitor monitor = experiment.monitor();
      return new CrashDemoReport(
          seed,
          target,
          clients,
          (System.nanoTime() - start) / 1e9,
          demo.crashes,
          monitor.ledger().acknowledged(),
          monitor.reads().sum(),
          monitor.acknowledgements().latencies(),
          summary(demo.crashes.stream().map(Crash::gap).toList()),
          summary(demo.crashes.stream().map(Crash::slowest).toList()),
          summary(demo.crashes.stream().map(Crash::returnGap).toList()),
          monitor.unavailable().sum(),
          monitor.unanswered().sum(),
          monitor.acknowledgements().perSecond(start),
          proof,
          experiment.timeline().events(),
          new CrashCharts(monitor.acknowledgements(), experiment.timeline(), demo.crashes).all());
    }
  }

  private static LatencySummary summary(List<Double> millis) {
    LatencySummary.Collector collector = new LatencySummary.Collector();
    millis.forEach(value -> collector.add(Duration.ofNanos((long) (value * 1e6))));
    return collector.summary();
  }

  private void crash(int times) throws IOException, InterruptedException {
    try {
      for (int number = 1; number <= times; number++) {
        experiment.awaitPurchases(STEADY);
        crashOnce(number);
      }
      experiment.awaitPurchases(STEADY);
    } catch (InterruptedException _) {
      experiment.endEarly();
    } catch (IOException | ToyctlException e) {
      if (!Thread.currentThread().isInterrupted()) {
        throw e;
      }
      // The exception is not a failure of the store. This thread was interrupted, for example by
      // Ctrl-C, and the interrupt made a write or a connection fail.
      experiment.endEarly();
    }
  }

  private void crashOnce(int number) throws IOException, InterruptedException {
    String leader = store.awaitLeader(null, ELECTION_TIMEOUT);
    String victim = target.equals(LEADER) ? leader : target;
    boolean wasLeader = victim.equals(leader);
    long killed = System.nanoTime();
    store.kill(List.of(victim));
    experiment.timeline().add("crash " + number + ": " + victim + " is killed");
    String successor = wasLeader ? store.awaitLeader(victim, ELECTION_TIMEOUT) : null;
    long elected = System.nanoTime();
    experiment.awaitPurchases(1);
    long restarted = System.nanoTime();
    if (successor != null) {
      experiment.timeline().add(successor + " leads, and purchases are acknowledged again");
    }
    store.start(List.of(victim));
    long caughtUp = System.nanoTime();
    experiment.timeline().add(victim + " runs again and has caught up");
    experiment.awaitPurchases(STEADY);
    long end = System.nanoTime();
    AcknowledgementTimes.Gap gap = acknowledgements.longestGap(killed, restarted);
    AcknowledgementTimes.Gap returnGap = acknowledgements.longestGap(restarted, end);
    crashes.add(
        new Crash(
            number,
            victim,
            experiment.timeline().msOf(killed),
            millis(killed, gap.lastNanos()),
            wasLeader ? millis(killed, elected) : null,
            successor,
            millis(killed, gap.firstNanos()),
            millis(killed, restarted),
            millis(killed, caughtUp),
            gap.length().toNanos() / 1e6,
            acknowledgements.slowest(killed, end).toNanos() / 1e6,
            returnGap.length().toNanos() / 1e6,
            millis(killed, returnGap.lastNanos())));
  }

  private static double millis(long from, long to) {
    return (to - from) / 1e6;
  }
}
