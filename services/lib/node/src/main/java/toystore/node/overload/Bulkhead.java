package toystore.node.overload;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;

/**
 * Limits the number of costly requests that run at once, and lets the others take turns ({@link
 * FairQueue}). Without a limit, they could exhaust the memory of a node or the connections to its
 * H2 file. And the JVM never preempts a virtual thread, so a cheap request would wait for all that
 * have arrived before it. Do not read from a client or write to it during a turn, because a slow
 * client would delay others.
 */
public final class Bulkhead {
  /** Work on no more bytes than this takes less than a millisecond. */
  public static final int CHEAP_BYTES = 16 << 10;

  /** Shorter than the time after which a front end tries the next replica. */
  private static final Duration SHORT_WAIT = Duration.ofMillis(500);

  private static final Cost UNKNOWN = new Cost("", CHEAP_BYTES);

  private final String requests;

  // Guarded by this. The limit of a node's connections bounds the queue.
  private final FairQueue<CompletableFuture<Boolean>> waiting = new FairQueue<>(Integer.MAX_VALUE);
  private int free;

  /**
   * Leaves half of the cores to other requests.
   *
   * @param requests the plural noun for these requests in error messages
   */
  public Bulkhead(String requests) {
    this(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), requests);
  }

  public Bulkhead(int maxConcurrent, String requests) {
    this.free = maxConcurrent;
    this.requests = requests;
  }

  /**
   * Does work of an unknown cost, in the order of arrival.
   *
   * @throws OverloadedException if the turn does not come within 500 ms
   */
  public <T> T run(Callable<T> work) throws Exception {
    return inTurn(UNKNOWN, Deadline.in(SHORT_WAIT), " at a time", work);
  }

  /**
   * Does cheap work at once, and other work in its turn.
   *
   * @throws OverloadedException if the turn does not come before the deadline
   */
  public <T> T run(Cost cost, Deadline deadline, Callable<T> work) throws Exception {
    return cost.bytes() <= CHEAP_BYTES ? work.call() : inTurn(cost, deadline, " wait", work);
  }

  private <T> T inTurn(Cost cost, Deadline deadline, String refusal, Callable<T> work)
      throws Exception {
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    enter(turn, cost);
    try {
      try {
        var _ = deadline.await(turn);
      } catch (TimeoutException _) {
        throw new OverloadedException("too many " + requests + refusal);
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
