package toystore.order.ticket;

import java.util.stream.IntStream;
import toystore.protocol.checkout.Paid;

/** Who has taken the value of each ticket of an order. The tickets add up without a lost cent. */
final class TicketPayments {
  private final TicketValues values;
  private final Paid all;

  /** For each unit, the value of all tickets up to it. Only a mixed payment needs it. */
  private final long[] upTo;

  /**
   * @param left what is left of the order's payment. If a refund has kept a fee, the tickets are
   *     worth less, and get the money first
   */
  TicketPayments(TicketValues values, int quantity, Paid left) {
    this.values = values;
    this.all = left.moneyFirst(values.sum());
    this.upTo =
        IntStream.rangeClosed(0, all.isMixed() ? quantity : 0).mapToLong(values::of).toArray();
    for (int unit = 1; unit < upTo.length; unit++) {
      upTo[unit] += upTo[unit - 1];
    }
  }

  Paid of(int unit) {
    return all.isMixed()
        ? all.share(upTo[unit]).minus(all.share(upTo[unit - 1]))
        : all.share(values.of(unit));
  }
}
