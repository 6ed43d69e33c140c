package toystore.lab.chaos;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.WorkloadMonitor;

/**
 * Checks how a store behaves during the fault "busy neighbours", in which other processes compete
 * with the nodes for the CPU. Unlike other faults, this fault may only slow the store down, so a
 * failed request is a violation. A leader election harms no client by itself, so elections are only
 * counted and reported.
 */
final class NeighbourCheck {
  /** Reads the sum of the current terms of all Raft groups. The sum grows with each election. */
  @FunctionalInterface
  interface Terms {
    long sum() throws InterruptedException;
  }

  private final WorkloadMonitor monitor;
  private final Terms terms;
  private final Consumer<String> timeline;
  private @Nullable Long elections;

  NeighbourCheck(WorkloadMonitor monitor, Terms terms, Consumer<String> timeline) {
    this.monitor = monitor;
    this.terms = terms;
    this.timeline = timeline;
  }

  /**
   * Runs the action, and counts the failed requests and the elections that occur meanwhile. The
   * action must inject the fault, heal it, and wait for the requests that are still in progress.
   */
  void around(ChaosExperiment.FaultAction action) throws IOException, InterruptedException {
    long termsBefore = terms.sum();
    long failedBefore = failedRequests();
    action.run();
    long failed = failedRequests() - failedBefore;
    long held = terms.sum() - termsBefore;
    elections = held + (elections == null ? 0 : elections);
    timeline.accept(
        RandomFaults.BUSY_NEIGHBOURS + ": failed requests: " + failed + ", elections: " + held);
    if (failed > 0) {
      monitor
          .violations()
          .add(
              "busy neighbours may only slow the store down, but requests got status 503 or no"
                  + " response: "
                  + failed);
    }
  }

  private long failedRequests() {
    return monitor.unavailable().sum() + monitor.unanswered().sum();
  }

  /**
   * Returns the total number of elections during all calls of {@link #around}, or null if that
   * method was never called.
   */
  @Nullable Long elections() {
    return elections;
  }
}
