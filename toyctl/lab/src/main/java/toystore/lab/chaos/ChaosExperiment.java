package toystore.lab.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import toystore.internal.time.Deadline;
import toystore.lab.check.Workload;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.check.WorkloadProfile;
import toystore.lab.faults.Fault;
import toystore.lab.store.ThrowawayStore;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Runs a workload on a throwaway store, injects faults into the store, and checks all answers that
 * the clients receive.
 */
public final class ChaosExperiment implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final ThrowawayStore store;
  private final int clients;
  private final WorkloadMonitor monitor = new WorkloadMonitor();
  private final FaultTimeline timeline;
  private final Workload workload;

  private ChaosExperiment(
      ThrowawayStore store,
      List<String> products,
      WorkloadProfile profile,
      int clients,
      long seed,
      FaultTimeline timeline) {
    this.store = store;
    this.clients = clients;
    this.timeline = timeline;
    this.workload = new Workload(store.frontEnds(), products, profile, seed, monitor);
  }

  /**
   * Starts the clients of a workload on the store.
   *
   * @param listener receives each line of the timeline
   */
  public static ChaosExperiment start(
      ThrowawayStore store,
      List<String> products,
      WorkloadProfile profile,
      int clients,
      long seed,
      Consumer<String> listener) {
    FaultTimeline timeline = new FaultTimeline(event -> listener.accept(event.text()));
    ChaosExperiment experiment =
        new ChaosExperiment(store, products, profile, clients, seed, timeline);
    experiment.workload.start(clients);
    return experiment;
  }

  public WorkloadMonitor monitor() {
    return monitor;
  }

  public FaultTimeline timeline() {
    return timeline;
  }

  public ThrowawayStore store() {
    return store;
  }

  /** An action that runs after a fault was injected and before the fault is healed. */
  @FunctionalInterface
  public interface FaultAction {
    void run() throws IOException, InterruptedException;

    /** Returns an action that waits for the given time, so that the fault lasts for this time. */
    static FaultAction waitFor(Duration time) {
      return () -> Thread.sleep(time);
    }
  }

  /** Injects a fault, runs the action, and heals the fault even if the action fails. */
  public void inject(Fault fault, FaultAction action) throws IOException, InterruptedException {
    inject("fault", fault, action);
  }

  /**
   * Injects a fault, runs the action, and heals the fault even if the action fails.
   *
   * @param name the name of the fault in the timeline
   */
  void inject(String name, Fault fault, FaultAction action)
      throws IOException, InterruptedException {
    timeline.add(name + ": " + fault.description());
    try {
      fault.inject();
      action.run();
    } catch (IOException | InterruptedException | RuntimeException e) {
      healAfter(fault, e);
      throw e;
    }
    fault.heal();
    timeline.add(name + ": healed");
  }

  private static void healAfter(Fault fault, Exception cause) {
    try {
      fault.heal();
    } catch (IOException | InterruptedException | RuntimeException e) {
      cause.addSuppressed(e);
    }
  }

  /**
   * Lets several clients send the same purchases with the same keys at the same time. Waits until
   * all these clients have received an answer to each purchase.
   */
  public void retryStorm(int purchases, int clientsPerPurchase) throws InterruptedException {
    if (!workload.retryStorm(purchases, clientsPerPurchase, TIMEOUT)) {
      throw new ToyctlException(
          ExitCode.VERIFICATION_FAILED,
          "experiment",
          "a purchase that several clients repeat concurrently has no outcome after "
              + TIMEOUT.toSeconds()
              + " s",
          null);
    }
  }

  /**
   * Waits until the store has acknowledged further purchases: {@code perClient} times the number of
   * clients.
   */
  public void awaitPurchases(int perClient) throws InterruptedException {
    long goal = monitor.acknowledgements().count() + (long) perClient * clients;
    Deadline deadline = Deadline.in(TIMEOUT);
    while (monitor.acknowledgements().count() < goal) {
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.VERIFICATION_FAILED,
            "experiment",
            "the clients did not receive enough acknowledgements within " + deadline.inWords(),
            null);
      }
      deadline.pause(POLL_INTERVAL);
    }
  }

  /**
   * Checks all promises of the store (see docs/internals/correctness.md) while the clients continue
   * to send requests. All replicas must be running.
   */
  public PromiseReport verify() throws InterruptedException {
    return PromiseReport.of(store.config(), store.client(), monitor, true, TIMEOUT);
  }

  /**
   * Prepares an interrupted experiment for {@link #finish}: starts all nodes that do not run,
   * because the check of the promises needs them.
   */
  void endEarly() throws InterruptedException {
    // Clears the interrupt, because the next wait would otherwise end at once.
    var _ = Thread.interrupted();
    timeline.add("interrupted; the run ends early");
    startEndedNodes();
  }

  /**
   * Starts every node that is not running. Throws if a node does not start, because the final
   * checks would otherwise wait for that node for hours.
   */
  void startEndedNodes() throws InterruptedException {
    store.start(store.names().stream().filter(node -> !store.isRunning(node)).toList());
  }

  /**
   * Stops the clients after their current requests, and checks all promises. A purchase without an
   * outcome is reported as a violation.
   */
  public PromiseReport finish() throws InterruptedException {
    return finish(TIMEOUT);
  }

  /**
   * Does the same as {@link #finish()}, but with the given time limit for each step of the check.
   * An experiment that expects the store to break a promise should pass a short limit, so that the
   * check does not wait long for a replica that never catches up.
   */
  public PromiseReport finish(Duration stepTimeout) throws InterruptedException {
    if (!workload.stop(TIMEOUT)) {
      monitor.violations().add("a client did not stop before its deadline");
    }
    long undecided = monitor.ledger().undecided();
    if (undecided > 0) {
      monitor.violations().add(undecided + " purchases have no outcome");
    }
    return PromiseReport.of(store.config(), store.client(), monitor, true, stepTimeout);
  }

  @Override
  public void close() {
    workload.close();
  }
}
