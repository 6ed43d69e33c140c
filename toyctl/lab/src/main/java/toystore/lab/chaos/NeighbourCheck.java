package toystore.lab.chaos;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.WorkloadMonitor;

/**
 * Checks what busy neighbours do to a store. Unlike other faults, they may only make it slow: a
 * failed request is a violation. An election harms no client by itself, so it is only reported.
 */
final class NeighbourCheck {
  /** Reads the sum of the terms of all groups, which grows with each election. */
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

  /** Runs an action that injects the fault, heals it, and waits for the requests in progress. */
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

  /** The elections during all checked faults, or null if there was no such fault. */
  @Nullable Long elections() {
    return elections;
  }
}
