package toystore.sales.order.scan;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.order.log.table.OrderCursor;
import toystore.order.log.table.OrderLookup;

/**
 * One step of a scan over the orders. A step ends after a short time, so that it occupies a core
 * only briefly, and the client then asks for the next step. Not thread-safe.
 */
final class OrderScan {
  private static final Duration STEP = Duration.ofMillis(50);

  private final OrderLookup lookup;
  private final long end;
  private long last;

  /**
   * Prepares a step.
   *
   * @param after the number of the last order before the step
   * @param end the number of orders in the store
   */
  OrderScan(OrderLookup lookup, long after, long end) {
    this.lookup = lookup;
    this.last = after;
    this.end = end;
  }

  /**
   * Passes the orders to a visitor, until the visitor returns false or the time is up. A step
   * always visits at least one order, if any candidate remains.
   *
   * @param candidates maps an order number to the first order at or after it that the visitor must
   *     see
   * @throws ApiException with status 410 if the next order is archived
   */
  void run(LongUnaryOperator candidates, Predicate<LoggedOrder> visitor) {
    lookup.requireKept(last + 1);
    OrderCursor rows = new OrderCursor(lookup);
    Deadline enough = null;
    while (hasMore()) {
      long number = candidates.applyAsLong(last + 1);
      LoggedOrder order = number < end ? rows.get(number) : null;
      lookup.requireKept(last + 1);
      if (order == null) {
        last = Math.min(number, end) - 1;
        return;
      }
      // The step's timer starts after the first read, so that a slow disk does not reduce every
      // step to a single order.
      enough = enough == null ? Deadline.in(STEP) : enough;
      last = number;
      if (!visitor.test(order) || enough.passed()) {
        return;
      }
    }
  }

  /** Returns the order number after which the next step begins. */
  long last() {
    return last;
  }

  boolean hasMore() {
    return last + 1 < end;
  }

  /**
   * Returns the number of the last order that was placed before a time, or -1 if there is none. The
   * binary search relies on the orders being sorted by time, which holds unless a leader's clock
   * has gone back.
   *
   * @param first the first order that is not archived
   * @throws ApiException with status 410 if an archived order may be from this time or later
   */
  static long lastBefore(OrderLookup lookup, long first, long end, long timeMs) {
    long low = first;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      LoggedOrder order = lookup.byNumber(middle);
      lookup.requireKept(middle);
      if (requireNonNull(order).placedAtMs() < timeMs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    lookup.requireKept(Math.max(0, low - 1));
    return low - 1;
  }
}
