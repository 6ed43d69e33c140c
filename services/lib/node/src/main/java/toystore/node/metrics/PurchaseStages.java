package toystore.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/**
 * Measures the stages of a purchase, for each batch of purchases. Each node measures the stages
 * that it takes part in. The commit in the Raft log of the orders has a separate metric, {@code
 * toystore_raft_commit_seconds}.
 */
public record PurchaseStages(MeterRegistry registry) {

  /**
   * Returns the timer for the wait at the front end, from the arrival of a batch's first purchase
   * until the batch is sent.
   */
  public Timer queue() {
    return stage("queue");
  }

  /**
   * Returns the timer for the call from the front end to the order leader. This call includes the
   * stage {@link #hold} and the commit.
   */
  public Timer leader() {
    return stage("leader");
  }

  /** Returns the timer for the call in which the order leader asks the catalog to hold stock. */
  public Timer hold() {
    return stage("hold");
  }

  private Timer stage(String name) {
    return TimerBuckets.REQUEST.timer(
        registry,
        "toystore.purchase.stage.seconds",
        "Time that a batch of purchases spent in a stage.",
        "stage",
        name);
  }
}
