package toystore.order.log.leader;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import toystore.db.log.GroupContact;
import toystore.db.log.LogStatus;

/**
 * Writes a message when a follower of this leader stops answering, and another message when it
 * answers again. The second message includes the numbers of the orders that the follower must catch
 * up on. Only one thread may use an instance.
 */
public final class FollowerReport {
  private final long silentMs;
  private final LongSupplier orders;
  private final LongUnaryOperator logIndexOfOrder;
  private final Consumer<String> out;

  /** For each follower that does not answer, the last Raft log index that it has confirmed. */
  private final Map<String, Long> silent = new HashMap<>();

  /**
   * Creates a report that passes its messages to {@code out}.
   *
   * @param silence the longest time without an answer that is normal for a healthy follower
   * @param orders returns the current number of orders
   * @param logIndexOfOrder maps an order number to the index of the Raft log entry that placed the
   *     order, or to -1 if the order is archived
   */
  public FollowerReport(
      Duration silence,
      LongSupplier orders,
      LongUnaryOperator logIndexOfOrder,
      Consumer<String> out) {
    this.silentMs = silence.toMillis();
    this.orders = orders;
    this.logIndexOfOrder = logIndexOfOrder;
    this.out = out;
  }

  /**
   * Reports the followers that have stopped or resumed answering since the last call. Returns
   * whether any follower currently does not answer.
   */
  public boolean check(LogStatus status, GroupContact contact) {
    silent.keySet().retainAll(contact.followers().keySet());
    contact
        .followers()
        .forEach((name, follower) -> {
          if (follower.silentMs() <= silentMs) {
            Long confirmed = silent.remove(name);
            if (confirmed != null) {
              out.accept(name + " answers again" + missed(confirmed));
            }
          } else if (!silent.containsKey(name)) {
            long lag = status.lag().getOrDefault(name, follower.unconfirmed());
            silent.put(name, status.commitIndex() - lag);
            out.accept(name + " does not answer");
          }
        });
    return !silent.isEmpty();
  }

  /** Forgets which followers do not answer. Call this when this replica is not the leader. */
  public void reset() {
    silent.clear();
  }

  private String missed(long confirmed) {
    long end = orders.getAsLong();
    long first = 0;
    for (long high = end; first < high; ) {
      long middle = (first + high) >>> 1;
      if (logIndexOfOrder.applyAsLong(middle) > confirmed) {
        high = middle;
      } else {
        first = middle + 1;
      }
    }
    return first == end
        ? ""
        : ", and gets the orders that it has not confirmed: "
            + first
            + (first == end - 1 ? "" : " to " + (end - 1));
  }
}
