package toystore.order.log.report;

import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrdersSince;

/** Receives sold and cancelled units. */
@FunctionalInterface
public interface UnitCounter {
  /**
   * Counts units of a product at one price.
   *
   * @param timeMs by the wall clock; from a block, the start of the quarter of an hour
   */
  void count(long timeMs, String name, long unitPriceCents, long sold, long cancelled);

  default void count(LoggedOrder order) {
    count(order.placedAtMs(), order.name(), order.unitPriceCents(), order.quantity(), 0);
  }

  /** Counts nothing but a cancellation, because the orders of a record have rows of their own. */
  default void count(JournalRecord record) {
    if (record.entry() instanceof OrderCancelled made) {
      OrdersSince.Sale order = made.from().order();
      count(
          record.stamp().wallMs(),
          order.name(),
          order.unitPriceCents(),
          0,
          made.cancellation().quantity());
    }
  }
}
