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

/** Decides what one order gets in a call-off. The dry run and the log ask the same rules. */
record CallOffRules(JournalBook journal, PoolCalledOff callOff) {
  private static final String REASON = "called off";

  /** The valid tickets of an order, and the money for them. */
  private record Due(int tickets, Paid parts, boolean cancels) {}

  /** Whether the buyer has paid, but the shop has no payment that it could return. */
  static boolean isByHand(@Nullable String paidBy) {
    return paidBy != null && !PaidBy.isFree(paidBy);
  }

  /** What an order has got, or would get now. Without a choice, only its tickets count. */
  RefundSums forecast(PoolOrder order) {
    boolean byHand = isByHand(order.paidBy());
    OrderCancelled made = refundFor(order, callOff.pool());
    if (made != null) {
      return RefundSums.of(made, byHand);
    }
    Choice choice = callOff.choices().of(order.product());
    Due due = due(order, requireNonNullElse(choice, Choice.CANCEL));
    if (due == null) {
      // The seller must also see how many tickets get nothing.
      OrdersSince.Sale sale = order.bought().order();
      int valid = new OrderTickets(journal, sale.number(), sale.quantity()).remaining();
      return Choice.each(0).equals(choice)
          ? new RefundSums(0, valid, Paid.NOTHING, 0)
          : RefundSums.NONE;
    }
    Paid parts = choice == null ? Paid.NOTHING : due.parts;
    return new RefundSums(1, due.tickets, parts, callOff.start().amounts() ? parts.staff() : 0);
  }

  /** Refunds an order whose product has a choice. Its label keeps it from a second refund. */
  void refund(PoolOrder order, @Nullable String by, JournalWriter writer) {
    Due due = due(order, requireNonNull(callOff.choices().of(order.product())));
    if (due == null) {
      return;
    }
    String label = PoolCalledOff.label(callOff.pool());
    // The pool is closed, but a pass also has places on other evenings, so the units return.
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
    // Without its payment, all of an order goes by its label. Stored entries depend on this.
    boolean free = PaidBy.FREE.equals(order.paidBy());
    boolean payBack = callOff.start().amounts() ? order.paidBy() == null : cents == 0 || !free;
    boolean owed = callOff.start().amounts() && cents > 0 && !payBack && !free;
    return new RefundDetails(
        null, false, cents, payBack, once, owed ? PaidBy.OWED : null, false, null);
  }

  /** Null if the order gets nothing. */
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
    int unit = order.bought().unit();
    return new Due(
        valid,
        choice.fairShare() ? all.share(cents, unit) : all.moneyFirst(cents, unit),
        each == null);
  }

  /** The cents for each ticket, or null if it has no evening left. */
  private @Nullable Long fairShare(PoolOrder order) {
    int unit = order.bought().unit();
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

  /** What a refund has given for each ticket that was valid then. */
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
