package toystore.order.log;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;
import toystore.order.journal.Journal;
import toystore.protocol.api.Order;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;

/**
 * Makes the full views of orders. Consecutive orders of a checkout need one read. Not thread-safe.
 */
public final class FullOrders {
  private final Journal.View journal;
  private @Nullable JournalRecord last;

  public FullOrders(Journal.View journal) {
    this.journal = journal;
  }

  /** The view for a client that may not learn who has bought. */
  public static Order withoutBuyer(LoggedOrder order) {
    return view(order, null, null);
  }

  public Order withBuyer(LoggedOrder order) {
    return view(order, placed(order.sale()), null);
  }

  /** Like {@link #withBuyer}, and with how the order was paid and what is refunded of it. */
  public Order withPayment(LoggedOrder order) {
    BigDecimal refunded =
        journal.list(OrderCancelled.of(order.number()), -1, Integer.MAX_VALUE).stream()
            .map(number -> BigDecimal.valueOf(((OrderCancelled) journal.entry(number)).cents(), 2))
            .reduce(BigDecimal.valueOf(0, 2), BigDecimal::add);
    return view(order, placed(order.sale()), refunded);
  }

  /** An order with its customer and the pools that it took, whatever its product uses today. */
  public BoughtOrder bought(LoggedOrder order) {
    if (!CheckoutIds.isFromJournal(order.holdId())) {
      return new BoughtOrder(order.sale(), null);
    }
    return bought(order, placing(order.number()).checkout());
  }

  /** Like {@link #bought(LoggedOrder)}, given the checkout that has placed the order. */
  public static BoughtOrder bought(LoggedOrder order, CheckoutRow checkout) {
    List<PoolUse> uses =
        PoolShare.usesOf(checkout.shares(), (int) (order.number() - checkout.firstOrder()));
    return new BoughtOrder(
        order.sale(), checkout.customer(), uses.isEmpty() ? null : uses, null, null, null);
  }

  /** Whether an order has taken units of a pool. */
  public boolean hasTakenFrom(String pool, LoggedOrder order) {
    List<PoolUse> uses = bought(order).uses();
    return uses != null && uses.stream().anyMatch(use -> use.name().equals(pool));
  }

  /**
   * All fields of the cancellation in a record.
   *
   * @param checkout the id of the checkout that has placed the order, if the answer shows it
   */
  public Refund refund(JournalRecord record, @Nullable String checkout) {
    OrderCancelled made = (OrderCancelled) record.entry();
    UUID all = OrderCancelled.of(made.cancellation().orderNumber());
    return made.row(() -> journal.list(all, -1, Integer.MAX_VALUE).indexOf(record.number()) + 1)
        .view(
            made.cancellation(),
            made.from(),
            record.stamp().wallMs(),
            checkout,
            calledOff(first(made), record.number()),
            requireNonNullElse(PaidBy.of(made.refund(), () -> paidBy(made.from().order())), ""),
            null);
  }

  /** The first part of a refund. */
  private OrderCancelled first(OrderCancelled made) {
    RefundRow row = made.refund();
    if (row == null || row.partOf() == null) {
      return made;
    }
    UUID all = OrderCancelled.of(made.cancellation().orderNumber());
    return (OrderCancelled) journal.entry(journal.list(all, -1, row.partOf()).getLast());
  }

  /** The pool whose call-off has this refund's label. A later call-off changes no event. */
  private @Nullable String calledOff(OrderCancelled made, long number) {
    RefundRow refund = made.refund();
    String once = refund == null ? null : refund.once();
    JournalRecord first = once == null ? null : journal.byKey(PoolCalledOff.withLabel(once));
    return first == null || first.number() > number ? null : ((PoolCalledOff) first.entry()).pool();
  }

  /** The id of the checkout that has placed an order, or null if a purchase has. */
  public @Nullable String checkoutOf(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) ? idOf(placing(order.number())) : null;
  }

  /** The label of an order, or null if the shop has taken its money. */
  public @Nullable String paidBy(OrdersSince.Sale order) {
    CheckoutEntry placed = placed(order);
    return placed == null ? null : PaidBy.of(placed.checkout());
  }

  /** The number of the order that was exchanged for this one, or null. */
  public @Nullable Long exchangeOf(OrdersSince.Sale order) {
    CheckoutEntry placed = placed(order);
    return placed == null ? null : placed.checkout().exchangeOf();
  }

  private @Nullable CheckoutEntry placed(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) ? placing(order.number()) : null;
  }

  /** About how many bytes {@link #checkoutOf} would read now. */
  public int bytesOfCheckout(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) && !hasRead(order.number())
        ? journal.bytesOfPlacing(order.number())
        : 0;
  }

  private boolean hasRead(long order) {
    return last != null && order >= last.orders() && order < last.ordersAfter();
  }

  private CheckoutEntry placing(long order) {
    if (!hasRead(order)) {
      last = journal.placing(order);
    }
    return (CheckoutEntry) requireNonNull(last).entry();
  }

  private static @Nullable String idOf(CheckoutEntry placed) {
    return placed instanceof CheckoutEntry.Purchased ? null : placed.checkout().id().toString();
  }

  /** Only a view with the refunds has the payment. */
  private static Order view(
      LoggedOrder order, @Nullable CheckoutEntry placed, @Nullable BigDecimal refunded) {
    CheckoutRow checkout = placed == null ? null : placed.checkout();
    CheckoutRow paid = refunded == null ? null : checkout;
    return new Order(
        order.number(),
        order.name(),
        order.quantity(),
        new Price(order.unitPriceCents()),
        Instant.ofEpochMilli(order.placedAtMs()).toString(),
        placed == null ? null : idOf(placed),
        checkout == null ? null : checkout.customer(),
        checkout == null ? null : checkout.reference(),
        null,
        order.proof(),
        paid == null ? null : PaidBy.of(paid),
        paid == null ? null : paid.exchangeOf(),
        refunded);
  }
}
