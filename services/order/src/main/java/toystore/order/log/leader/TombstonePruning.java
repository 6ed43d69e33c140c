package toystore.order.log.leader;

import java.time.Duration;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.threads.PeriodicTask;
import toystore.order.log.OrderLog;

/**
 * Periodically deletes the tombstones that are older than the retention period, while this replica
 * is the leader. A tombstone marks a hold that no order may ever use. The task runs 24 times in
 * each retention period.
 */
public final class TombstonePruning implements AutoCloseable {
  private static final int RUNS_PER_RETENTION = 24;

  private final ReplicatedLog replicated;
  private final OrderProposer proposer;
  private final OrderLog log;
  private final Duration retention;
  private final PeriodicTask timer = PeriodicTask.named("pruning");

  public TombstonePruning(
      ReplicatedLog replicated, OrderLog log, OrderProposer proposer, Duration retention) {
    this.replicated = replicated;
    this.log = log;
    this.proposer = proposer;
    this.retention = retention;
    timer.start(Thread.ofPlatform(), retention.dividedBy(RUNS_PER_RETENTION), this::prune);
  }

  private void prune() throws Exception {
    if (replicated.leads() && log.tombstones() > 0) {
      try {
        proposer.prune(proposer.timeMs() - retention.toMillis());
      } catch (NotLeaderException | IndeterminateException _) {
        // This replica has lost the leadership. The next leader prunes the tombstones.
      }
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
