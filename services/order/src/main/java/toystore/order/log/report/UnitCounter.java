package toystore.order.log.report;

import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;

/** Receives the ordered and cancelled units from which a report is computed. */
@FunctionalInterface
public interface UnitCounter {
  /**
   * Counts units of a product at one price.
   *
   * @param timeMs the wall-clock time of the order or cancellation. For units that come from
   *     precomputed sums, it is the start of their quarter of an hour
   */
  void count(long timeMs, String name, long unitPriceCents, long sold, long cancelled);

  default void count(LoggedOrder order) {
    count(order.placedAtMs(), order.name(), order.unitPriceCents(), order.quantity(), 0);
  }

  /**
   * Counts a journal record if it is a cancellation. Other records are ignored, because the orders
   * that they place are counted from the table of orders.
   *
   * <p>A refund's amount can differ from the unit price times the quantity. Such a refund of n
   * units is counted as one cancelled unit whose price is the whole amount, plus n - 1 cancelled
   * units at price 0. Both the total amount and the total of the units are then correct. So the
   * stored sums need no special format for such refunds, and a front end of an older release, which
   * does not support them, still reports them correctly.
   */
  default void count(JournalRecord record) {
    if (record.entry() instanceof OrderCancelled made) {
      OrdersSince.Sale order = made.from().order();
      long timeMs = record.stamp().wallMs();
      int units = made.cancellation().quantity();
      if (made.cents() == order.unitPriceCents() * units) {
        count(timeMs, order.name(), order.unitPriceCents(), 0, units);
      } else {
        count(timeMs, order.name(), made.cents(), 0, 1);
        count(timeMs, order.name(), 0, 0, units - 1L);
      }
    }
  }
}
