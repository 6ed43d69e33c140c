package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.calloff.CallOffChoices.Choice;
import toystore.internal.stored.calloff.PoolOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.OrdersSince;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.sales.order.payment.Payments;
import toystore.sales.order.ticket.OrderTickets;
import toystore.sales.order.ticket.RefundRules;
import toystore.sales.order.ticket.TicketIndex;
import toystore.sales.order.ticket.TicketValues;

/**
 * Decides the refund that one order gets in a call-off. The seller's {@link Choice} for the order's
 * product says whether its tickets are cancelled, get a fixed amount, or get their fair share. A
 * dry run uses the same rules as the replicas do when they apply the real call-off.
 */
record CallOffRules(JournalBook journal, PoolCalledOff callOff) {
  private static final String REASON = "called off";

  /**
   * The refund that an order is due: the number of its valid tickets, the money for them, and
   * whether the refund cancels them.
   */
  private record Due(int tickets, Paid parts, boolean cancels) {}

  /**
   * Returns whether staff took the money for an order with this payment label. The shop then has no
   * online payment that it could return.
   */
  static boolean isByHand(@Nullable String paidBy) {
    return paidBy != null && !PaidBy.isFree(paidBy);
  }

  /**
   * Returns the refund that a call-off of this pool has already given to an order, or else the
   * refund that the order would get. If the seller has made no choice for the order's product, the
   * result includes the order and its tickets, but no money.
   */
  RefundSums forecast(PoolOrder order) {
    boolean byHand = isByHand(order.paidBy());
    OrderCancelled made = refundFor(order, callOff.pool());
    if (made != null) {
      return RefundSums.of(made, byHand);
    }
    Choice choice = callOff.choices().of(order.product());
    Due due = due(order, requireNonNullElse(choice, Choice.CANCEL));
    if (due == null) {
      // The order gets no refund. If that is because the seller chose the amount 0, still count its
      // tickets, so that the seller sees how many tickets get nothing.
      OrdersSince.Sale sale = order.bought().order();
      int valid = new OrderTickets(journal, sale.number(), sale.quantity()).remaining();
      return Choice.each(0).equals(choice)
          ? new RefundSums(0, valid, Paid.NOTHING, 0)
          : RefundSums.NONE;
    }
    Paid parts = choice == null ? Paid.NOTHING : due.parts;
    return new RefundSums(1, due.tickets, parts, callOff.start().amounts() ? parts.staff() : 0);
  }

  /**
   * Refunds an order. The seller must have made a choice for the order's product.
   *
   * <p>The refund's field {@code once} gets a label that identifies the pool. An order can have
   * only one refund with each such label, so it is never refunded twice for the same pool.
   */
  void refund(PoolOrder order, @Nullable String by, JournalWriter writer) {
    Due due = due(order, requireNonNull(callOff.choices().of(order.product())));
    if (due == null) {
      return;
    }
    String label = PoolCalledOff.label(callOff.pool());
    // Restock the cancelled units, although this pool is closed. A cancelled pass also has seats on
    // other evenings, and those seats must go back on sale.
    var cancel =
        new CheckoutRequest.Cancel(
            CheckoutIds.of("call-off refund", label, Long.toString(order.number())),
            order.number(),
            due.cancels ? due.tickets : 0,
            due.cancels,
            REASON,
            details(order, due.parts.total(), label),
            by,
            null);
    var _ = RefundRules.decide(journal, writer, cancel, order.bought(), due.parts);
  }

  private RefundDetails details(PoolOrder order, long cents, String once) {
    if (order.bought().paid() != null) {
      return new RefundDetails(null, false, cents, true, once, null, true, null);
    }
    // For this order, the log entry does not say how much of the total the shop took, and how much
    // staff took. So the order's payment label, such as "cash", decides who pays the whole refund.
    // This rule must not change, because replaying a stored log entry must always give the same
    // result.
    boolean free = PaidBy.FREE.equals(order.paidBy());
    boolean payBack = callOff.start().amounts() ? order.paidBy() == null : cents == 0 || !free;
    boolean owed = callOff.start().amounts() && cents > 0 && !payBack && !free;
    return new RefundDetails(
        null, false, cents, payBack, once, owed ? PaidBy.OWED : null, false, null);
  }

  /** Returns the refund that the order is due under this choice, or null if it gets nothing. */
  private @Nullable Due due(PoolOrder order, Choice choice) {
    Long each = choice.fairShare() ? fairShare(order) : choice.eachCents();
    OrdersSince.Sale sale = order.bought().order();
    OrderTickets tickets = new OrderTickets(journal, sale.number(), sale.quantity());
    int valid = tickets.remaining();
    TicketValues values = new TicketValues(journal, sale);
    long cents =
        each == null && !callOff.start().amounts()
            ? Math.min(sale.unitPriceCents() * valid, tickets.remainingCents(sale.unitPriceCents()))
            : values.sumUpTo(requireNonNullElse(each, Long.MAX_VALUE));
    if (valid == 0 || (each != null && cents == 0)) {
      return null;
    }
    if (order.bought().paid() == null) {
      return new Due(valid, Paid.under(order.paidBy(), cents), each == null);
    }
    Paid left = Payments.left(order.bought(), journal, Long.MAX_VALUE);
    Paid all = Payments.ofValid(order.bought(), left, valid, values.sum());
    int unit = order.bought().currencyUnit();
    return new Due(
        valid,
        choice.fairShare() ? all.proportionalPart(cents, unit) : all.moneyFirst(cents, unit),
        each == null);
  }

  /**
   * Returns the cents that each ticket is refunded for the called-off evening: the evening's fair
   * share of the ticket's price. Returns null if the tickets are valid for no other evening, and
   * must therefore be cancelled.
   */
  private @Nullable Long fairShare(PoolOrder order) {
    int unit = order.bought().currencyUnit();
    long part = order.bought().order().unitPriceCents() / order.evenings().size() / unit * unit;
    long share = part;
    boolean staysValid = false;
    for (PoolOrder.Evening evening : order.evenings()) {
      List<OrderCancelled> ofShares =
          evening.shares().stream()
              .flatMap(pool -> Stream.ofNullable(refundFor(order, pool)))
              .toList();
      long refunded = ofShares.stream().mapToLong(CallOffRules::centsForEach).sum();
      if (evening.name().equals(callOff.pool())) {
        share -= refunded;
      } else if (ofShares.isEmpty() || refunded < part) {
        staysValid |= !evening.calledOff() && refundFor(order, evening.name()) == null;
      }
    }
    return staysValid ? Math.max(0, share) / unit * unit : null;
  }

  /** Returns the cents that a refund paid for each ticket that was valid just before the refund. */
  static long centsForEach(OrderCancelled made) {
    return made.wholeCents()
        / Math.max(1, made.cancellation().quantity() + made.cancellation().remaining());
  }

  private @Nullable OrderCancelled refundFor(PoolOrder order, String pool) {
    JournalRecord found =
        journal.byKey(TicketIndex.withLabel(order.number(), PoolCalledOff.label(pool)));
    return found == null ? null : (OrderCancelled) found.entry();
  }
}
