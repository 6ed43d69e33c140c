package toystore.sales.order.ticket;

import java.util.stream.IntStream;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Paid;
import toystore.sales.order.payment.Payments;

/** Who has taken the value of each ticket of an order. The tickets add up without a lost cent. */
final class TicketPayments {
  private final TicketValues values;
  private final Paid all;

  /** For each unit, the value of all tickets up to it. Only a mixed payment needs it. */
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
    this.unitCents = Paid.unitOf(bought.unit(), upTo);
  }

  Paid of(int unit) {
    return all.hasSeveralParts()
        ? all.share(upTo[unit], unitCents).minus(all.share(upTo[unit - 1], unitCents))
        : all.share(values.of(unit), unitCents);
  }
}
