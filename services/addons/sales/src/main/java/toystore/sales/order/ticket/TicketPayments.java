package toystore.sales.order.ticket;

import java.util.stream.IntStream;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Paid;
import toystore.sales.order.payment.Payments;

/**
 * Divides the value of each ticket of an order into the part that the shop took, the part that
 * staff took, and the part that was free. The parts of all tickets add up exactly, without losing a
 * cent to rounding.
 */
final class TicketPayments {
  private final TicketValues values;
  private final Paid all;

  /**
   * The running total of the tickets' values: element {@code n} is the value of the tickets 1 to
   * {@code n}. It is filled only if the payment has more than one part.
   */
  private final long[] upTo;

  private final int unitCents;

  TicketPayments(BoughtOrder bought, Paid left, int remaining, TicketValues values) {
    int quantity = bought.order().quantity();
    this.values = values;
    this.all = Payments.ofValid(bought, left, remaining, values.sum());
    this.upTo =
        IntStream.rangeClosed(0, all.hasSeveralParts() ? quantity : 0)
            .mapToLong(values::of)
            .toArray();
    for (int unit = 1; unit < upTo.length; unit++) {
      upTo[unit] += upTo[unit - 1];
    }
    this.unitCents = Paid.unitOf(bought.currencyUnit(), upTo);
  }

  Paid of(int unit) {
    return all.hasSeveralParts()
        ? all.proportionalPart(upTo[unit], unitCents)
            .minus(all.proportionalPart(upTo[unit - 1], unitCents))
        : all.proportionalPart(values.of(unit), unitCents);
  }
}
