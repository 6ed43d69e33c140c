package toystore.node.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Timer;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.ForwardingLog;
import toystore.db.log.ReplicatedLog;

/**
 * Measures how long the Raft log needs to commit and apply a command that this member has
 * submitted.
 */
public record MeasuredLog(ReplicatedLog log, Timer commitTime) implements ForwardingLog {
  @Override
  public CompletableFuture<Applied> submit(byte[] command, long term) {
    long begun = System.nanoTime();
    CompletableFuture<Applied> submission = log.submit(command, term);
    var _ =
        submission.whenComplete((applied, e) -> {
          if (e == null) {
            commitTime.record(System.nanoTime() - begun, NANOSECONDS);
          }
        });
    return submission;
  }
}
