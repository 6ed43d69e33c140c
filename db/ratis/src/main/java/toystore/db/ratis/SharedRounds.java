package toystore.db.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent linearizable reads share one <i>round</i>: a round trip to the other members that
 * finds a read index. This index is at least the index of every entry that was committed before the
 * round began. A read that arrives during a round waits for the next round, because entries may
 * have been committed between the start of the running round and the arrival of the read.
 */
final class SharedRounds {
  private final Supplier<CompletableFuture<Long>> runRound;
  private @Nullable CompletableFuture<Long> next;
  private boolean running;

  /**
   * Creates an instance in which no round is running.
   *
   * @param runRound runs one round, and returns its read index
   */
  SharedRounds(Supplier<CompletableFuture<Long>> runRound) {
    this.runRound = runRound;
  }

  /** Returns a future for the read index of the first round that begins after this call. */
  synchronized CompletableFuture<Long> join() {
    CompletableFuture<Long> mine = next == null ? new CompletableFuture<>() : next;
    next = mine;
    startNext();
    return mine;
  }

  private synchronized void startNext() {
    CompletableFuture<Long> round = next;
    if (running || round == null) {
      return;
    }
    next = null;
    running = true;
    runRound
        .get()
        .whenComplete((index, e) -> {
          finished();
          if (e == null) {
            round.complete(index);
          } else {
            round.completeExceptionally(e);
          }
        });
  }

  private synchronized void finished() {
    running = false;
    startNext();
  }
}
