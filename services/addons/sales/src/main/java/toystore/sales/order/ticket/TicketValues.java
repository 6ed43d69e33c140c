package toystore.sales.order.ticket;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.order.journal.JournalBook;

/**
 * The value of each ticket of an order, in cents. A refund that cancels no ticket is divided
 * equally among the tickets that are valid at that time, and a ticket's value is its price less its
 * parts of such refunds. The sum of the values never exceeds the order's total less all its
 * refunds.
 */
public final class TicketValues {

  /**
   * The prefix of the label {@code once} in some refunds of release 1.2.0. In an exchange, that
   * release first cancelled the old tickets, and then refunded their value separately under this
   * label. Such a refund does not lower the value of the remaining tickets.
   */
  private static final String OF_EXCHANGED = "exchange-amount:";

  private final OrdersSince.Sale order;
  private final BitSet valid = new BitSet();

  /**
   * The cents by which refunds have lowered each ticket's value, indexed by the ticket's number.
   * The array is empty until the first such refund. An int is enough, because every price fits into
   * one.
   */
  private int[] lost = {};

  /** The smallest unit of the currency in cents, taken from the last cancellation that was read. */
  private int unitCents = 1;

  /**
   * Computes the current values of an order's tickets. The caller must make sure that no other log
   * entry is applied meanwhile.
   */
  public TicketValues(JournalBook journal, OrdersSince.Sale order) {
    this(journal, order, Long.MAX_VALUE);
  }

  /** Computes the values as they were before the journal record with the number {@code end}. */
  TicketValues(JournalBook journal, OrdersSince.Sale order, long end) {
    this.order = order;
    valid.set(1, order.quantity() + 1);
    long left = order.unitPriceCents() * order.quantity();
    for (long number :
        journal.list(OrderCancelled.indexId(order.number()), -1, Integer.MAX_VALUE)) {
      if (number < end) {
        left -= applyCancellation(journal, number);
      }
    }
    // The values can still add up to more than the unrefunded part of the order's total, for
    // example if a cancellation refunded more than its tickets were worth. Lower the values until
    // this excess is gone. Each pass divides the excess equally among the tickets that still have a
    // value. A value cannot fall below 0, so some excess can remain for the next pass.
    for (long excess = sum() - left; excess > 0; excess = sum() - left) {
      IntStream.rangeClosed(1, order.quantity())
          .filter(unit -> of(unit) == 0)
          .forEach(valid::clear);
      lower(excess);
    }
  }

  /**
   * Applies the cancellation in the journal record with this number to the tickets, and returns its
   * amount in cents.
   */
  private long applyCancellation(JournalBook journal, long number) {
    OrderCancelled made = (OrderCancelled) journal.entry(number);
    RefundRow row = made.row(() -> 0);
    List<Integer> units = row.units();
    unitCents = made.from().currencyUnit();
    if (row.partOf() != null) {
      return row.cents();
    } else if (units == null) {
      OrderTickets after = new OrderTickets(journal, order.number(), order.quantity(), number + 1);
      IntStream.rangeClosed(row.unusedFrom(), order.quantity())
          .filter(unit -> valid.get(unit) && after.ticket(unit).cancelled())
          .forEach(valid::clear);
    } else if (!units.isEmpty()) {
      units.forEach(valid::clear);
    } else if (row.once() == null || !row.once().startsWith(OF_EXCHANGED)) {
      lower(made.wholeCents());
    }
    return row.cents();
  }

  /**
   * Lowers the values of all valid tickets by equal parts of {@code cents}. The remainder of the
   * division (the odd cents or yen) is taken from the tickets with the lowest numbers.
   */
  private void lower(long cents) {
    lost = lost.length > 0 ? lost : new int[order.quantity() + 1];
    int count = valid.cardinality();
    long each = cents / Math.max(1, count) / unitCents * unitCents;
    for (int i = 0, unit = 0; i < count; i++) {
      unit = valid.nextSetBit(unit + 1);
      long odd = Math.clamp(cents - each * count - (long) i * unitCents, 0, unitCents);
      lost[unit] += (int) Math.min(of(unit), each + odd);
    }
  }

  /** Returns the value of the ticket with this number, or 0 if it is cancelled. */
  public long of(int unit) {
    return valid.get(unit) ? order.unitPriceCents() - (lost.length > 0 ? lost[unit] : 0) : 0;
  }

  public long sum() {
    return valid.stream().mapToLong(this::of).sum();
  }

  /** Returns the sum of the values, with each ticket's value capped at {@code each} cents. */
  public long sumUpTo(long each) {
    return valid.stream().mapToLong(unit -> Math.min(each, of(unit))).sum();
  }
}
