package toystore.db.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent read barriers share one round trip to the other members. Each round finds a log
 * index that covers all entries committed before the round began. A barrier that begins during a
 * round waits for the next round, because the running round may miss entries that were committed
 * after it began.
 */
final class SharedRounds {
  private final Supplier<CompletableFuture<Long>> runRound;
  private @Nullable CompletableFuture<Long> next;
  private boolean running;

  /**
   * Creates an instance in which no round is running.
   *
   * @param runRound runs a round, and returns a log index that covers all entries committed before
   *     the round
   */
  SharedRounds(Supplier<CompletableFuture<Long>> runRound) {
    this.runRound = runRound;
  }

  /** Returns the log index from the first round that begins after this call. */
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
