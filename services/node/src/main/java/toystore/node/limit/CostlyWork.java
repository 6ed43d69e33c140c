package toystore.node.limit;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import toystore.client.Deadline;
import toystore.node.failure.OverloadedException;

/**
 * Lets costly requests take turns ({@link FairQueue}), and cheap ones pass. The JVM never preempts
 * a virtual thread, so a cheap request would otherwise wait for all that have arrived before it. Do
 * not read from a client or write to it during a turn, because a slow client would delay others.
 */
public final class CostlyWork {
  /** Work on no more bytes than this takes less than a millisecond. */
  public static final int CHEAP_BYTES = 16 << 10;

  private final String requests;

  // Guarded by this. The limit of a node's connections bounds the queue.
  private final FairQueue<CompletableFuture<Boolean>> waiting = new FairQueue<>(Integer.MAX_VALUE);
  private int free;

  /**
   * Leaves half of the cores to other requests.
   *
   * @param requests the plural noun for these requests in error messages
   */
  public CostlyWork(String requests) {
    this(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), requests);
  }

  public CostlyWork(int maxConcurrent, String requests) {
    this.free = maxConcurrent;
    this.requests = requests;
  }

  /**
   * Does the work in its turn.
   *
   * @throws OverloadedException if the turn does not come before the deadline
   */
  public <T> T run(Cost cost, Deadline deadline, Callable<T> work) throws Exception {
    if (cost.bytes() <= CHEAP_BYTES) {
      return work.call();
    }
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    enter(turn, cost);
    try {
      try {
        var _ = deadline.await(turn);
      } catch (TimeoutException _) {
        throw new OverloadedException("too many " + requests + " wait");
      }
      return work.call();
    } finally {
      leave(turn);
    }
  }

  private synchronized void enter(CompletableFuture<Boolean> turn, Cost cost) {
    var _ = waiting.offer(turn, cost);
    startNext();
  }

  /** A turn can have begun just after its wait has ended. */
  private synchronized void leave(CompletableFuture<Boolean> turn) {
    if (!turn.complete(false)) {
      free++;
      startNext();
    }
  }

  private void startNext() {
    CompletableFuture<Boolean> next =
        free > 0 ? waiting.poll(turn -> !turn.isDone(), _ -> {}, _ -> true) : null;
    if (next != null) {
      free--;
      next.complete(true);
    }
  }
}
