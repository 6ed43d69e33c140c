package toystore.node.rpc;

import toystore.client.Deadline;

/**
 * The largest batch that is answered in time. On a starved machine, a full batch can take longer
 * than its clients wait. They would all repeat their requests, and fill the next batch, so that
 * nobody ever got an answer. Not thread-safe.
 */
final class BatchLimit {
  /** Most of the time of a smaller batch is its fixed cost. */
  static final int SMALLEST = 32;

  private final int largest;
  private int items;

  BatchLimit(int largest) {
    this.largest = largest;
    this.items = largest;
  }

  int items() {
    return items;
  }

  boolean isReduced() {
    return items < largest;
  }

  /**
   * A batch may use a third of its clients' time, because they also wait before it.
   *
   * @param deadline the latest one in the batch
   */
  void batchTook(int size, long nanos, Deadline deadline) {
    long allowed = deadline.length().toNanos() / 3;
    if (nanos > allowed || deadline.passed()) {
      items = Math.min(items, Math.max(SMALLEST, size / 4));
    } else if (nanos < allowed / 2) {
      items = (int) Math.min(largest, 2L * items);
    }
  }
}
