package toystore.sales.order.ticket;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.order.journal.JournalBook;

/**
 * What each ticket of an order is worth, in cents: its price, less an equal part of each amount
 * that was refunded while it was valid. Together, they are worth at most what is left of the order.
 */
public final class TicketValues {

  /**
   * With this label, release 1.2.0 refunded what tickets were worth after it had cancelled them.
   */
  private static final String OF_EXCHANGED = "exchange-amount:";

  private final OrdersSince.Sale order;
  private final BitSet valid = new BitSet();

  /** What each unit has lost, or nothing while none has. A price fits into an int. */
  private int[] lost = {};

  /** The smallest unit of the currency, according to the last cancellation that was read. */
  private int unitCents = 1;

  /** Reads an order while the log applies no other entry. */
  public TicketValues(JournalBook journal, OrdersSince.Sale order) {
    this(journal, order, Long.MAX_VALUE);
  }

  /** Reads the order as it was before the record {@code end}. */
  TicketValues(JournalBook journal, OrdersSince.Sale order, long end) {
    this.order = order;
    valid.set(1, order.quantity() + 1);
    long left = order.unitPriceCents() * order.quantity();
    for (long number : journal.list(OrderCancelled.of(order.number()), -1, Integer.MAX_VALUE)) {
      if (number < end) {
        left -= follow(journal, number);
      }
    }
    // A ticket that is worth less than its part passes the rest on to the others.
    for (long excess = sum() - left; excess > 0; excess = sum() - left) {
      IntStream.rangeClosed(1, order.quantity())
          .filter(unit -> of(unit) == 0)
          .forEach(valid::clear);
      lower(excess);
    }
  }

  /** Returns the amount of the cancellation in a record. */
  private long follow(JournalBook journal, long number) {
    OrderCancelled made = (OrderCancelled) journal.entry(number);
    RefundRow row = made.row(() -> 0);
    List<Integer> units = row.units();
    unitCents = made.from().unit();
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

  /** Takes an equal part from each valid ticket, and the odd cents or yen from the first ones. */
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

  /** The value of the ticket with this number, which is 0 once it is cancelled. */
  public long of(int unit) {
    return valid.get(unit) ? order.unitPriceCents() - (lost.length > 0 ? lost[unit] : 0) : 0;
  }

  public long sum() {
    return valid.stream().mapToLong(this::of).sum();
  }

  /** The sum if no ticket counts more than this. */
  public long sumUpTo(long each) {
    return valid.stream().mapToLong(unit -> Math.min(each, of(unit))).sum();
  }
}
