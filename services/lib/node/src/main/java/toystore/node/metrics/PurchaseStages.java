package toystore.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/**
 * Measures the stages of a purchase, for each batch of purchases. Each node measures the stages
 * that it takes part in. The order log measures its own stage, {@code
 * toystore_raft_commit_seconds}.
 */
public record PurchaseStages(MeterRegistry registry) {

  /** The wait at the front end, from the arrival of the first purchase until it is sent. */
  public Timer queue() {
    return stage("queue");
  }

  /** The call of the front end to the order leader, which contains the stages below. */
  public Timer leader() {
    return stage("leader");
  }

  /** The call of the order leader to the catalog, which reserves stock. */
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
