package toystore.replica;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import toystore.db.log.ForwardingLog;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;

/**
 * A log that takes only fences while it is closed, so that a backup can still be made. Its leader
 * then stays the same, because a member without files halts when it cannot store a new term.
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
