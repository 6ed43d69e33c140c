package toystore.sales.order.payment;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalBook;

/**
 * Works out from the journal who took the money for an order: the shop online, the staff, or
 * nobody, because it was free. A refund uses this to go back the way the money came (promise P17 in
 * docs/internals/correctness.md).
 *
 * <p>The result is computed from the stored records each time, so a change of these rules would
 * change the meaning of existing data.
 */
public final class Payments {
  private Payments() {}

  /**
   * Returns a copy of the order that also stores {@code unitCents}, the smallest unit of this
   * host's currency. Returns the order unchanged if the store's feature level is too low for all
   * replicas to read that field.
   *
   * <p>The leader writes this unit into the log entry. The replicas use the unit from the entry
   * instead of their own setting, because hosts can have different currency settings.
   */
  public static BoughtOrder inUnit(BoughtOrder bought, JournalBook journal, int unitCents) {
    return journal.level() >= FeatureLevel.SAFE_RESCUES
        ? bought.withCurrencyUnit(unitCents)
        : bought;
  }

  /**
   * Returns the order with its <em>payment</em> added: how much of its total the shop took, how
   * much staff took, and how much was free. These amounts never change after the order is placed.
   *
   * <p>Unlike {@code withPayment}, this method returns a plain online sale unchanged. Such a sale
   * has no payment label, and is not part of an exchange.
   */
  public static BoughtOrder addTo(BoughtOrder bought, Journal.View journal) {
    CheckoutRow checkout = checkoutOf(bought, journal);
    return checkout == null || (PaidBy.of(checkout) == null && checkout.exchange() == null)
        ? bought
        : withPayment(bought, checkout, journal);
  }

  /**
   * Returns the order with its payment: how much of its total the shop took, how much staff took,
   * and how much was free.
   *
   * <p>If the order comes from an exchange, this method follows the chain of exchanges back to the
   * original sale, or to a record that stores the payment. It then carries that payment forward
   * through each exchange.
   */
  public static BoughtOrder withPayment(BoughtOrder bought, Journal.View journal) {
    return bought.paid() != null
        ? bought
        : withPayment(bought, checkoutOf(bought, journal), journal);
  }

  /**
   * Like {@link #withPayment(BoughtOrder, Journal.View)}, for a caller that already has the
   * checkout that placed the order.
   *
   * @param placing that checkout, or null if the order was placed without a checkout
   */
  public static BoughtOrder withPayment(
      BoughtOrder bought, @Nullable CheckoutRow placing, Journal.View journal) {
    record Exchanged(BoughtOrder order, CheckoutRow checkout) {}

    List<Exchanged> later = new ArrayList<>();
    BoughtOrder order = bought;
    while (order.paid() == null) {
      CheckoutRow checkout = later.isEmpty() ? placing : checkoutOf(order, journal);
      if (checkout != null && checkout.exchange() != null) {
        later.add(new Exchanged(order, checkout));
        order = handedIn(checkout, journal).from();
      } else {
        String label = checkout == null ? null : PaidBy.of(checkout);
        long cents = order.order().unitPriceCents() * order.order().quantity();
        order = order.paidWith(label, Paid.under(label, cents));
      }
    }
    for (Exchanged next : later.reversed()) {
      Paid paid = ofExchange(order, next.checkout(), journal);
      int unit = handedIn(next.checkout(), journal).from().currencyUnit();
      Paid line = Paid.NOTHING;
      for (int i = 0; i <= next.order().order().number() - next.checkout().firstOrder(); i++) {
        CheckoutRow.Line each = next.checkout().lines().get(i);
        line = paid.proportionalPart(each.unitPriceCents() * each.quantity(), unit);
        paid = paid.minus(line);
      }
      order = next.order().paidWith(PaidBy.of(next.checkout()), line);
    }
    return order;
  }

  /**
   * Returns the order's payment less its refunds. The total of the result is the amount that can
   * still be refunded.
   *
   * @param end only the refunds in journal records below this number are subtracted
   */
  public static Paid left(BoughtOrder bought, JournalBook journal, long end) {
    Paid left = requireNonNull(bought.paid());
    long order = bought.order().number();
    for (long number : journal.list(OrderCancelled.indexId(order), -1, Integer.MAX_VALUE)) {
      if (number < end) {
        OrderCancelled made = (OrderCancelled) journal.entry(number);
        RefundRow row = made.refund();
        left =
            row != null && row.exchange() != null
                ? left.minus(credit(row, left))
                : left.afterRefund(PaidBy.of(row, bought::paidBy), made.cents());
      }
    }
    return left;
  }

  /**
   * Returns the part of the remaining payment ({@link #left}) that belongs to the valid tickets. If
   * other tickets were cancelled for less than their value, the money that the seller kept as a fee
   * is not included.
   */
  public static Paid ofValid(BoughtOrder bought, Paid left, int tickets, long value) {
    long atFirst =
        requireNonNull(bought.paid())
            .proportionalPart(bought.order().unitPriceCents() * tickets, bought.currencyUnit())
            .free();
    long free =
        Math.clamp(atFirst, Math.max(0, value - left.money()), Math.min(left.free(), value));
    return left.moneyFirst(value - free, bought.currencyUnit()).plus(new Paid(0, 0, free));
  }

  /**
   * Returns the payment of the checkout that an exchange has created. It is the payment of the old
   * tickets, plus the difference that the buyer paid, or less the difference that the buyer got
   * back.
   */
  private static Paid ofExchange(BoughtOrder old, CheckoutRow checkout, JournalBook journal) {
    RefundRow row = requireNonNull(handedIn(checkout, journal).refund());
    Paid credit = credit(row, left(old, journal, checkout.number() - 1));
    long difference = checkout.totalCents() - row.cents();
    return difference < 0
        ? credit.afterRefund(checkout.paidBy(), -difference)
        : credit.plus(Paid.under(checkout.paidBy(), difference));
  }

  /**
   * Returns the part of the old order's remaining payment that an exchange credits to the new
   * tickets.
   */
  private static Paid credit(RefundRow row, Paid left) {
    Paid parts = requireNonNullElse(row.parts(), left.proportionalPart(row.cents(), 1));
    return new Paid(parts.shop(), parts.staff(), row.cents() - parts.money());
  }

  private static OrderCancelled handedIn(CheckoutRow exchange, JournalBook journal) {
    return (OrderCancelled) journal.entry(exchange.number() - 1);
  }

  private static @Nullable CheckoutRow checkoutOf(BoughtOrder bought, Journal.View journal) {
    return CheckoutIds.isFromJournal(bought.order().holdId())
        ? ((CheckoutEntry) requireNonNull(journal.placing(bought.order().number())).entry())
            .checkout()
        : null;
  }
}
