package toystore.node.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Timer;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.GroupContact;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogStatus;
import toystore.db.log.ReplicatedLog;

/** Measures how long the log needs to commit and apply a command of this member. */
public record MeasuredLog(ReplicatedLog log, Timer commitTime) implements ReplicatedLog {
  @Override
  public CompletableFuture<Applied> submit(byte[] command) {
    long begun = System.nanoTime();
    CompletableFuture<Applied> submission = log.submit(command);
    var _ =
        submission.whenComplete(
            (applied, e) -> {
              if (e == null) {
                commitTime.record(System.nanoTime() - begun, NANOSECONDS);
              }
            });
    return submission;
  }

  @Override
  public CompletableFuture<Applied> commitNoOp() {
    return log.commitNoOp();
  }

  @Override
  public CompletableFuture<Void> barrier() {
    return log.barrier();
  }

  @Override
  public void setAbleToServe(boolean able) {
    log.setAbleToServe(able);
  }

  @Override
  public void setDeclinesLeadership(boolean declines) {
    log.setDeclinesLeadership(declines);
  }

  @Override
  public GroupMembership membership() {
    return log.membership();
  }

  @Override
  public boolean leads() {
    return log.leads();
  }

  @Override
  public LogStatus status() {
    return log.status();
  }

  @Override
  public GroupContact contact() {
    return log.contact();
  }

  @Override
  public void close() {
    log.close();
  }
}
