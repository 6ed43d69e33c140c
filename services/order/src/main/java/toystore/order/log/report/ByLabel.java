package toystore.order.log.report;

import static java.util.Objects.requireNonNullElse;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.OrdersSince;

/**
 * Converts orders and journal records into amounts of money for each payment label, and passes the
 * amounts to another {@link UnitCounter}. A payment label says how the seller's staff moved the
 * money, for example "cash". Money that went through the shop has the empty label.
 *
 * <p>The receiving counter gets the label in place of a product name, and the amount as a number of
 * units that cost one cent each.
 *
 * <p>An order's row does not contain its label, so its revenue is first counted under the shop's
 * label. When the journal record that placed the order is counted, the revenue is moved from there
 * to the real label.
 *
 * @param labels returns the payment label of an order, or null if it was paid through the shop
 * @param sums receives the amounts
 */
public record ByLabel(Function<OrdersSince.Sale, @Nullable String> labels, UnitCounter sums)
    implements UnitCounter {
  @Override
  public void count(long timeMs, String name, long unitPriceCents, long sold, long cancelled) {
    // The multiplications cannot overflow. One call counts at most one block of 4,096 orders, and
    // the revenue of such a block fits into a long.
    book(timeMs, null, unitPriceCents * sold, unitPriceCents * cancelled);
  }

  @Override
  public void count(JournalRecord record) {
    long timeMs = record.stamp().wallMs();
    switch (record.entry()) {
      case CheckoutEntry change -> {
        String label = PaidBy.of(change.checkout());
        if (label != null && record.ordersAfter() > record.orders()) {
          book(timeMs, null, -change.checkout().totalCents(), 0);
          book(timeMs, label, change.checkout().totalCents(), 0);
        }
      }
      case OrderCancelled made -> {
        String label = PaidBy.of(made.refund(), () -> labels.apply(made.from().order()));
        book(timeMs, label, 0, made.cents());
      }
      case PaidOut paid -> {
        book(timeMs, PaidBy.OWED, 0, -paid.cents());
        book(timeMs, paid.paidBy(), 0, paid.cents());
      }
      default -> {}
    }
  }

  private void book(long timeMs, @Nullable String label, long revenue, long refunded) {
    sums.count(timeMs, requireNonNullElse(label, ""), 1, revenue, refunded);
  }
}
