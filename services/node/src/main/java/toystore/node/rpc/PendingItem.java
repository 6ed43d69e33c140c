package toystore.node.rpc;

import java.util.concurrent.CompletableFuture;
import toystore.client.Deadline;

/**
 * An item of a {@link Batcher} that has no answer yet.
 *
 * @param sinceNanos the time at which the item was submitted, on the clock of {@link
 *     System#nanoTime}
 */
record PendingItem<I, O>(I item, CompletableFuture<O> answer, long sinceNanos) {
  /** Only for a {@link DeadlineItem}. */
  Deadline deadline() {
    return ((DeadlineItem<?>) item).deadline();
  }

  /** Sorts the later deadline first. */
  int byLatestDeadline(PendingItem<I, O> other) {
    return Long.signum(other.deadline().nanoTime() - deadline().nanoTime());
  }
}
