package toystore.node.overload;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;

/**
 * Limits the number of costly requests that run at once. Each running request has a slot, and the
 * other requests wait for a slot in a {@link FairQueue}. Without a limit, costly requests could
 * exhaust the memory of a node or the connections to its H2 file. Also, the JVM never preempts a
 * virtual thread, so a cheap request would wait for all costly requests that have arrived before
 * it. Do not read from a client or write to it while holding a slot, because a slow client would
 * delay other requests.
 */
public final class Bulkhead {
  /**
   * The largest cost, in bytes, of work that runs without a slot. Work of this size takes less than
   * a millisecond.
   */
  public static final int CHEAP_BYTES = 16 << 10;

  /**
   * How long work of an unknown cost waits for a slot. The wait is short, so that a replica refuses
   * a read before the front end that sent it gives up and tries the next replica.
   */
  private static final Duration SHORT_WAIT = Duration.ofMillis(500);

  private static final Cost UNKNOWN = new Cost("", CHEAP_BYTES);

  private final String requests;

  // Guarded by this. The queue needs no limit of its own, because the number of a node's
  // connections is limited.
  private final FairQueue<CompletableFuture<Boolean>> waiting = new FairQueue<>(Integer.MAX_VALUE);
  private int free;

  /**
   * Creates a bulkhead with one slot for every two cores, which leaves half of the cores to other
   * requests.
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
   * Waits for a slot in the order of arrival, and then runs work whose cost is unknown.
   *
   * @throws OverloadedException if the work gets no slot within 500 ms
   */
  public <T> T run(Callable<T> work) throws Exception {
    return runInSlot(UNKNOWN, Deadline.in(SHORT_WAIT), " at a time", work);
  }

  /**
   * Runs cheap work at once. Any other work first waits for a slot.
   *
   * @throws OverloadedException if the work gets no slot before the deadline
   */
  public <T> T run(Cost cost, Deadline deadline, Callable<T> work) throws Exception {
    return cost.bytes() <= CHEAP_BYTES ? work.call() : runInSlot(cost, deadline, " wait", work);
  }

  private <T> T runInSlot(Cost cost, Deadline deadline, String refusal, Callable<T> work)
      throws Exception {
    CompletableFuture<Boolean> slot = new CompletableFuture<>();
    enter(slot, cost);
    try {
      try {
        var _ = deadline.await(slot);
      } catch (TimeoutException _) {
        throw new OverloadedException("too many " + requests + refusal);
      }
      return work.call();
    } finally {
      leave(slot);
    }
  }

  private synchronized void enter(CompletableFuture<Boolean> slot, Cost cost) {
    var _ = waiting.offer(slot, cost);
    startNext();
  }

  /**
   * Releases the slot if it was granted, and otherwise cancels the wait for it. This method checks
   * the future to find out which case applies, because a slot can be granted just after the wait
   * for it has timed out.
   */
  private synchronized void leave(CompletableFuture<Boolean> slot) {
    if (!slot.complete(false)) {
      free++;
      startNext();
    }
  }

  private void startNext() {
    CompletableFuture<Boolean> next =
        free > 0 ? waiting.poll(slot -> !slot.isDone(), _ -> {}, _ -> true) : null;
    if (next != null) {
      free--;
      next.complete(true);
    }
  }
}
