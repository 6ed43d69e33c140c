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
 * Builds the API's views of orders and refunds. It completes an order's row with data from the
 * journal, such as the customer and the payment. It caches the last checkout record that it read,
 * so consecutive orders of one checkout need only one read. Not thread-safe.
 *
 * <p>An order's <i>payment label</i> says how the seller's staff took the money, for example
 * "cash". An order that was paid through the shop has no payment label.
 */
public final class FullOrders {
  private final Journal.View journal;
  private @Nullable JournalRecord last;

  public FullOrders(Journal.View journal) {
    this.journal = journal;
  }

  /** Returns the view of an order for a client that is not allowed to see who bought it. */
  public static Order withoutBuyer(LoggedOrder order) {
    return view(order, null, null);
  }

  public Order withBuyer(LoggedOrder order) {
    return view(order, placed(order.sale()), null);
  }

  /**
   * Returns the same view as {@link #withBuyer}, and adds how the order was paid and how much money
   * has been refunded.
   */
  public Order withPayment(LoggedOrder order) {
    BigDecimal refunded =
        journal.list(OrderCancelled.indexId(order.number()), -1, Integer.MAX_VALUE).stream()
            .map(number -> BigDecimal.valueOf(((OrderCancelled) journal.entry(number)).cents(), 2))
            .reduce(BigDecimal.valueOf(0, 2), BigDecimal::add);
    return view(order, placed(order.sale()), refunded);
  }

  /**
   * Returns an order with its customer and the pools from which it took units. These are the pools
   * at the time of the sale, even if the product uses other pools today.
   */
  public BoughtOrder bought(LoggedOrder order) {
    if (!CheckoutIds.isFromJournal(order.holdId())) {
      return new BoughtOrder(order.sale(), null);
    }
    return bought(order, placing(order.number()).checkout());
  }

  /**
   * Like {@link #bought(LoggedOrder)}, for a caller that already has the checkout that placed the
   * order.
   */
  public static BoughtOrder bought(LoggedOrder order, CheckoutRow checkout) {
    List<PoolUse> uses =
        PoolShare.usesOf(checkout.shares(), (int) (order.number() - checkout.firstOrder()));
    return new BoughtOrder(
        order.sale(), checkout.customer(), uses.isEmpty() ? null : uses, null, null, null);
  }

  /** Returns whether an order took units from a pool. */
  public boolean hasTakenFrom(String pool, LoggedOrder order) {
    List<PoolUse> uses = bought(order).uses();
    return uses != null && uses.stream().anyMatch(use -> use.name().equals(pool));
  }

  /**
   * Returns the complete view of the cancellation that a journal record contains.
   *
   * @param checkout the id of the checkout that placed the order, or null to leave it out of the
   *     view
   */
  public Refund refund(JournalRecord record, @Nullable String checkout) {
    OrderCancelled made = (OrderCancelled) record.entry();
    UUID all = OrderCancelled.indexId(made.cancellation().orderNumber());
    return made.row(() -> journal.list(all, -1, Integer.MAX_VALUE).indexOf(record.number()) + 1)
        .view(
            made.cancellation(),
            made.from(),
            record.stamp().wallMs(),
            checkout,
            calledOffPool(first(made), record.number()),
            requireNonNullElse(PaidBy.of(made.refund(), () -> paidBy(made.from().order())), ""),
            null);
  }

  /**
   * Returns the first cancellation of the refund to which {@code made} belongs. A refund with
   * several payers, such as the shop and the counter, is stored as several cancellations, one for
   * each part.
   */
  private OrderCancelled first(OrderCancelled made) {
    RefundRow row = made.refund();
    if (row == null || row.partOf() == null) {
      return made;
    }
    UUID all = OrderCancelled.indexId(made.cancellation().orderNumber());
    return (OrderCancelled) journal.entry(journal.list(all, -1, row.partOf()).getLast());
  }

  /**
   * Returns the pool whose call-off caused a refund, or null if no call-off caused it. A call-off
   * puts a marker that identifies the pool into the field {@code once} of each of its refunds.
   *
   * <p>Clients can also set {@code once}, so a refund that is older than the pool's first call-off
   * may have the same marker. This method returns null for such a refund. The feed has already
   * shown it without a call-off, and an event in the feed must not change afterwards.
   *
   * @param number the number of the refund's journal record
   */
  private @Nullable String calledOffPool(OrderCancelled made, long number) {
    RefundRow refund = made.refund();
    String once = refund == null ? null : refund.once();
    JournalRecord first = once == null ? null : journal.byKey(PoolCalledOff.indexId(once));
    return first == null || first.number() > number ? null : ((PoolCalledOff) first.entry()).pool();
  }

  /**
   * Returns the id of the checkout that placed an order, or null if a purchase placed the order.
   */
  public @Nullable String checkoutOf(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) ? idOf(placing(order.number())) : null;
  }

  /** Returns the payment label of an order, or null if the order was paid through the shop. */
  public @Nullable String paidBy(OrdersSince.Sale order) {
    CheckoutEntry placed = placed(order);
    return placed == null ? null : PaidBy.of(placed.checkout());
  }

  /** Returns the number of the earlier order that this order replaced in an exchange, or null. */
  public @Nullable Long exchangeOf(OrdersSince.Sale order) {
    CheckoutEntry placed = placed(order);
    return placed == null ? null : placed.checkout().exchangeOf();
  }

  private @Nullable CheckoutEntry placed(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) ? placing(order.number()) : null;
  }

  /**
   * Estimates how many bytes {@link #checkoutOf} would read from the journal for this order.
   * Returns 0 if the record is cached, or if the order has no record.
   */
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

  /**
   * Builds the view of an order. If {@code refunded} is null, the view contains no payment details:
   * neither the refunded amount, nor the payment label, nor the earlier order that this order
   * replaced in an exchange.
   */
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
