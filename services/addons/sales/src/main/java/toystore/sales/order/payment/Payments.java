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
 * Works out from the journal who has taken the money of an order (promise P17). Stored records have
 * their meaning through these rules.
 */
public final class Payments {
  private Payments() {}

  /**
   * Adds the smallest unit of this host's currency, once all replicas can read it. The hosts can
   * have different settings, so the rules take the unit only from the log.
   */
  public static BoughtOrder inUnit(BoughtOrder bought, JournalBook journal, int unitCents) {
    return journal.level() >= FeatureLevel.SAFE_RESCUES ? bought.inUnit(unitCents) : bought;
  }

  /** Adds how an order was paid, which never changes. An order of the shop stays as it is. */
  public static BoughtOrder addTo(BoughtOrder bought, Journal.View journal) {
    CheckoutRow checkout = checkoutOf(bought, journal);
    return checkout == null || (PaidBy.of(checkout) == null && checkout.exchange() == null)
        ? bought
        : withPayment(bought, checkout, journal);
  }

  /** Follows exchanges back to a sale, or to a record that knows the payment, and then forward. */
  public static BoughtOrder withPayment(BoughtOrder bought, Journal.View journal) {
    return bought.paid() != null
        ? bought
        : withPayment(bought, checkoutOf(bought, journal), journal);
  }

  /** Like the other method, given the checkout that has placed the order, if a checkout has. */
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
      int unit = handedIn(next.checkout(), journal).from().unit();
      Paid line = Paid.NOTHING;
      for (int i = 0; i <= next.order().order().number() - next.checkout().firstOrder(); i++) {
        CheckoutRow.Line each = next.checkout().lines().get(i);
        line = paid.share(each.unitPriceCents() * each.quantity(), unit);
        paid = paid.minus(line);
      }
      order = next.order().paidWith(PaidBy.of(next.checkout()), line);
    }
    return order;
  }

  /**
   * What is left of an order's payment. Its total is what is left of the order.
   *
   * @param end the records from this one on do not count
   */
  public static Paid left(BoughtOrder bought, JournalBook journal, long end) {
    Paid left = requireNonNull(bought.paid());
    long order = bought.order().number();
    for (long number : journal.list(OrderCancelled.of(order), -1, Integer.MAX_VALUE)) {
      if (number < end) {
        OrderCancelled made = (OrderCancelled) journal.entry(number);
        RefundRow row = made.refund();
        left =
            row != null && row.exchange() != null
                ? left.minus(credit(row, left))
                : left.after(PaidBy.of(row, bought::paidBy), made.cents());
      }
    }
    return left;
  }

  /**
   * The part of what is {@link #left} that belongs to the valid tickets. It lacks the fees that
   * refunds of other tickets have kept.
   */
  public static Paid ofValid(BoughtOrder bought, Paid left, int tickets, long value) {
    long atFirst =
        requireNonNull(bought.paid())
            .share(bought.order().unitPriceCents() * tickets, bought.unit())
            .free();
    long free =
        Math.clamp(atFirst, Math.max(0, value - left.money()), Math.min(left.free(), value));
    return left.moneyFirst(value - free, bought.unit()).plus(new Paid(0, 0, free));
  }

  /** The money of the old tickets passes to the new ones, with what has moved as the difference. */
  private static Paid ofExchange(BoughtOrder old, CheckoutRow checkout, JournalBook journal) {
    RefundRow row = requireNonNull(handedIn(checkout, journal).refund());
    Paid credit = credit(row, left(old, journal, checkout.number() - 1));
    long difference = checkout.totalCents() - row.cents();
    return difference < 0
        ? credit.after(checkout.paidBy(), -difference)
        : credit.plus(Paid.under(checkout.paidBy(), difference));
  }

  /** What the cancellation of an exchange takes from the payment of its order. */
  private static Paid credit(RefundRow row, Paid left) {
    Paid parts = requireNonNullElse(row.parts(), left.share(row.cents(), 1));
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
