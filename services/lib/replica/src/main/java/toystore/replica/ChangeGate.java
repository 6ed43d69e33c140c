package toystore.replica;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import toystore.db.log.ForwardingLog;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;

/**
 * A wrapper of the replicated log that refuses changes while the gate is closed. The gate is closed
 * while a running replica of the store has lost its files, for example because they were deleted
 * ({@link FileLossMonitor}). Only fences still pass, so that a backup can be made. A fence is a
 * command that marks a log index for a backup and changes no data.
 *
 * <p>A closed gate also prevents planned transfers of leadership. A transfer begins a new Raft
 * term, which each member must write to its disk. A member without files would fail to write the
 * term, and would halt.
 */
record ChangeGate(ReplicatedLog log, BooleanSupplier closed, Predicate<byte[]> isFence)
    implements ForwardingLog, LeadershipListener {

  @Override
  public CompletableFuture<Applied> submit(byte[] command, long term) {
    return closed.getAsBoolean() && !isFence.test(command)
        ? CompletableFuture.failedFuture(new NotLeaderException(null))
        : log.submit(command, term);
  }

  @Override
  public void setAbleToServe(boolean able) {
    if (!closed.getAsBoolean()) {
      log.setAbleToServe(able);
    }
  }

  @Override
  public boolean readyForTransfer() {
    return !closed.getAsBoolean();
  }
}
