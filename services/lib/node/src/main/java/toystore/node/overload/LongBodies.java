package toystore.node.overload;

import java.time.Duration;
import java.util.concurrent.Callable;
import toystore.internal.time.Deadline;

/**
 * Limits how many requests of one route process a long body at once. The other requests with long
 * bodies wait in a {@link Bulkhead}.
 */
public final class LongBodies {
  private final Bulkhead bulkhead = new Bulkhead("long bodies");
  private final Duration maxWait;

  public LongBodies(Duration maxWait) {
    this.maxWait = maxWait;
  }

  /**
   * Runs work on a body that has been received, and first waits for the bulkhead if the work is
   * costly. Throws {@code OverloadedException} if that wait times out, or if the {@link
   * MemoryBudget} has no room to keep the body meanwhile.
   *
   * @param weight the cost of the work, as a multiple of the cost of parsing the body
   */
  public <T> T runLimited(byte[] body, int weight, Callable<T> work) throws Exception {
    return MemoryBudget.RECEIVING.during(
        body.length,
        "too many long bodies wait",
        () -> bulkhead.run(new Cost("", weight * body.length), Deadline.in(maxWait), work));
  }
}
