package toystore.sell.cli.checkout;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.List;
import toystore.client.Tickets;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Ticket;

/**
 * Notices that a cancellation at the default amount has refunded more than its tickets were worth.
 * A cancelled ticket has no value, so the values are read first.
 *
 * @param earlier the number of cancellations that the order had
 * @param before its tickets at that time; empty if each was still worth its price
 */
record ValueWarning(long order, int earlier, List<Ticket> before) {
  static ValueWarning prepare(Tickets store, long order) throws InterruptedException {
    List<Refund> earlier = store.refunds(order);
    boolean lowered =
        earlier.stream().anyMatch(made -> cents(made) > made.unitPrice().cents() * made.quantity());
    return new ValueWarning(order, earlier.size(), lowered ? store.ofOrder(order) : List.of());
  }

  private static long cents(Refund made) {
    return made.amount().movePointRight(2).longValueExact();
  }

  /** The warning for what was cancelled since, or an empty text. A repetition cancels nothing. */
  String text(Tickets store) throws InterruptedException {
    if (before.isEmpty() || before.getFirst().value() == null) {
      return "";
    }
    long refunded =
        store.refunds(order).stream().skip(earlier).mapToLong(ValueWarning::cents).sum();
    long worth =
        store.ofOrder(order).stream()
            .filter(ticket -> ticket.state() == Ticket.State.CANCELLED)
            .mapToLong(ticket -> requireNonNull(before.get(ticket.unit() - 1).value()).cents())
            .sum();
    return refunded <= worth
        ? ""
        : ("this has refunded %s for tickets that were worth only %s after earlier refunds; 'toyctl"
                + " ticket list %d' shows the values, and --amount refunds another sum than the price")
            .formatted(BigDecimal.valueOf(refunded, 2), BigDecimal.valueOf(worth, 2), order);
  }
}
