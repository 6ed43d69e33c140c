package toystore.lab.check;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import toystore.internal.http.ShortOrder;

/**
 * Checks that an order still exists and is unchanged after a client has observed it (promise P1 in
 * docs/internals/correctness.md). This is equivalent to checking the linearizability of a boolean
 * register "the order exists", which changes once from false to true.
 */
public final class OrderReadChecker {
  private final Violations violations;
  private final Map<Long, ShortOrder> observed = new ConcurrentHashMap<>();
  private final AtomicLong newest = new AtomicLong();

  public OrderReadChecker(Violations violations) {
    this.violations = violations;
  }

  /**
   * Returns whether a client has already observed the order. If so, every read that begins now must
   * find the order.
   */
  public boolean isKnown(long number) {
    return observed.containsKey(number);
  }

  /** Records that a client has observed the order in the response to a read or a purchase. */
  public void observed(ShortOrder order) {
    ShortOrder before = observed.putIfAbsent(order.number(), order);
    newest.accumulateAndGet(order.number(), Math::max);
    if (before != null && !before.equals(order)) {
      violations.add("order " + order.number() + " was observed as " + before + " and as " + order);
    }
  }

  /**
   * Checks a read that was answered with status 404 or 410.
   *
   * @param mustExist the result of {@link #isKnown} before the read began
   */
  public void notFound(long number, boolean mustExist) {
    if (mustExist) {
      violations.add("order " + number + " was not found after a client had observed it");
    }
  }

  /**
   * Returns the highest order number that any client has observed. A read of this order is the most
   * likely to expose a lagging replica.
   */
  long newest() {
    return newest.get();
  }

  /** Returns the number of orders that clients have observed. */
  public long count() {
    return observed.size();
  }
}
