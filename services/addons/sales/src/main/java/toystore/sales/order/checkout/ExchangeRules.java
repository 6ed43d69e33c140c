package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Refusal;

/**
 * Decides an exchange of tickets when its log entry is applied (docs/internals/design/tickets.md).
 * It checks everything first, and then adds three journal records: the cancellation of the old
 * tickets, the reservation of the new ones, and the confirm of that reservation.
 *
 * <p>If the new tickets are cheaper, up to two further records can follow. One refunds a part of
 * the price difference by card. The other writes off a part of the difference without any payment,
 * if the buyer got the old tickets partly or wholly for free.
 */
record ExchangeRules(CheckoutBook book, JournalWriter writer, CheckoutRules sales) {

  /**
   * Makes the exchange, or refuses it.
   *
   * @param held the hold for the new tickets, or null if the leader requested none because it
   *     expected that the old tickets cannot be cancelled
   */
  CheckoutAnswer decide(
      CheckoutRequest.Exchange exchange, BoughtOrder bought, CheckoutStep.@Nullable Held held) {
    CheckoutAnswer found = book.refunds().atValue(book.journal(), exchange.cancel(), bought);
    if (!(found instanceof CheckoutAnswer.Refunded old)) {
      return found;
    }
    if (held == null) {
      return new CheckoutAnswer.Undecided("the old tickets have changed meanwhile");
    }
    var basket =
        new CheckoutRequest.Create(
            exchange.keyId(), exchange.lines(), bought.customer(), null, 0, null, true);
    CheckoutRow wanted =
        sales.reserved(
            CheckoutIds.checkout(held.random(), book.journal().count() + 1), basket, held, null);
    for (PoolShare pool : wanted.shares()) {
      // Refuse the exchange if the pool is called off. A call-off normally notices a sale in
      // progress by its hold in the catalog, and waits for it. But an exchange has no hold for the
      // units that it reuses from the old tickets, so the call-off could miss it.
      if (book.journal().isCalledOff(pool.name(), held.askedAtMs())) {
        return new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, pool.name(), null);
      }
    }
    RefundRow worth = old.row();
    Paid parts = worth.parts();
    // If the new tickets are cheaper, first write off the part of the old value that the buyer got
    // for free. Only the rest of the difference is returned as money.
    long writtenOff =
        parts == null ? 0 : Math.clamp(worth.cents() - wanted.totalCents(), 0, parts.free());
    long difference = wanted.totalCents() - (worth.cents() - writtenOff);
    CheckoutAnswer refusal = objection(exchange, wanted, difference);
    if (refusal != null) {
      return refusal;
    }
    List<Basket.Line> brought = bought.unitsOf(exchange.units().size());
    List<Refusal.Line> over = sales.overLimit(wanted, held, brought);
    if (!over.isEmpty()) {
      return new CheckoutAnswer.OverLimit(over);
    }

    // The value of the old tickets is credited to the new ones, except for the money that the buyer
    // gets back by card. That money is recorded as a separate refund.
    long byCard = requireNonNullElse(exchange.byCard(), 0L);
    Paid passed = parts == null ? null : parts.afterRefund(PaidBy.CARD, byCard);
    RefundRow credit = worth.with(worth.cents() - writtenOff - byCard, false, null, passed);
    String paidBy = difference == 0 ? bought.paidBy() : exchange.paidBy();
    var link = new ExchangeLink(exchange.order(), wanted.id(), kept(brought, wanted));
    CheckoutRow checkout = wanted.in(link, paidBy);
    var last =
        new OrderCancelled(
            exchange.cancel().key(), bought, old.cancellation(), credit.in(link, paidBy));
    writer.append(last);
    writer.append(new CheckoutEntry.Reserved(exchange.key(), checkout));
    CheckoutRow confirmed = sales.confirmed(checkout);
    writer.append(new CheckoutEntry.Confirmed(confirmed));
    if (byCard > 0) {
      last = last.nextPart(PaidBy.CARD, byCard);
      writer.append(last);
    }
    if (writtenOff > 0) {
      writer.append(last.nextPart(PaidBy.FREE, writtenOff));
    }
    return new CheckoutAnswer.Done(
        confirmed, writer.timeMs(), false, null, book.exchangedBy(exchange));
  }

  private @Nullable CheckoutAnswer objection(
      CheckoutRequest.Exchange exchange, CheckoutRow wanted, long difference) {
    if (exchange.expectedCents() != null && exchange.expectedCents() != difference) {
      return new CheckoutAnswer.PriceChanged(wanted.totalCents(), difference);
    }
    if (exchange.byCard() != null && exchange.byCard() >= -difference) {
      return new CheckoutAnswer.Failed(new ApiProblem(400, PaidBy.TOO_MUCH_BY_CARD));
    }
    if (difference != 0 && exchange.paidBy() == null) {
      return new CheckoutAnswer.Failed(
          new ApiProblem(
              400,
              "this exchange has a difference of "
                  + BigDecimal.valueOf(difference, 2)
                  + ", so paid_by must say how you settle it, such as cash or card"));
    }
    if (difference < 0
        && PaidBy.isFree(exchange.paidBy())
        && book.journal().level() >= FeatureLevel.PAYMENTS) {
      return new CheckoutAnswer.Failed(
          new ApiProblem(
              400,
              "the buyer gets "
                  + BigDecimal.valueOf(-difference, 2)
                  + " back, and the label free moves no money; say how you return it, such as cash or card"));
    }
    return null;
  }

  /** Returns the units of each product and pool that the new tickets reuse from the old ones. */
  private static List<Basket.Line> kept(List<Basket.Line> brought, CheckoutRow wanted) {
    List<Basket.Line> needed = new ArrayList<>(wanted.basket());
    wanted.shares().forEach(share -> needed.add(new Basket.Line(share.name(), share.units())));
    return brought.stream()
        .map(had ->
            new Basket.Line(
                had.name(), Math.min(had.quantity(), ExchangeLink.unitsOf(had.name(), needed))))
        .filter(both -> both.quantity() > 0)
        .toList();
  }
}
