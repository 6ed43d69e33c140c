package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.sales.order.payment.Payments;
import toystore.sales.order.payment.Refunds;

/**
 * Decides one cancellation: which tickets it cancels, how much money it refunds, and who pays that
 * money. An order's payment has up to three parts (see {@link Paid}): the money that the shop took
 * online, the money that staff took, and the part that was free.
 */
public final class RefundRules {

  /**
   * These rules as the {@link Refunds} interface, through which the rules for checkouts call them.
   */
  public static final Refunds REFUNDS =
      new Refunds() {
        @Override
        public CheckoutAnswer decide(
            JournalBook journal,
            JournalWriter writer,
            CheckoutRequest.Cancel cancel,
            BoughtOrder bought) {
          RefundDetails requested = detailsOf(cancel);
          if (hasSafeDefaults(journal) && cancel.quantity() > 0) {
            requested = requested.ifUnused(!Boolean.TRUE.equals(cancel.takesUsed()));
          }
          return new RefundRules(journal, cancel, requested, bought).decide(writer, null);
        }

        @Override
        public CheckoutAnswer atValue(
            JournalBook journal, CheckoutRequest.Cancel cancel, BoughtOrder bought) {
          return new RefundRules(journal, cancel, detailsOf(cancel), bought).atValue();
        }
      };

  private final JournalBook journal;

  private final CheckoutRequest.Cancel cancel;
  private final BoughtOrder bought;
  private final RefundDetails details;
  private final OrderTickets tickets;
  private final long remainingCents;

  /**
   * The numbers of the tickets to cancel, for the journal record. The list stops at {@code
   * Refund.MAX_UNITS} tickets, the most that a record can list.
   */
  private final List<Integer> units = new ArrayList<>();

  /** The numbers of all tickets to cancel. */
  private final BitSet taken = new BitSet();

  private int chosen;
  private int unusedFrom;
  private int allFrom;

  private RefundRules(
      JournalBook journal,
      CheckoutRequest.Cancel cancel,
      RefundDetails requested,
      BoughtOrder bought) {
    this.journal = journal;

    this.cancel = cancel;
    this.bought = bought;
    this.details = detailsFor(bought, requested);
    this.tickets = new OrderTickets(journal, cancel.order(), bought.order().quantity());
    this.remainingCents = tickets.remainingCents(bought.order().unitPriceCents());
    this.unusedFrom = tickets.unusedFrom();
    this.allFrom = tickets.allFrom();
  }

  private static RefundDetails detailsOf(CheckoutRequest.Cancel cancel) {
    return requireNonNullElse(cancel.terms(), RefundDetails.DEFAULT);
  }

  private static boolean hasSafeDefaults(JournalBook journal) {
    return journal.level() >= FeatureLevel.SAFE_DEFAULTS;
  }

  /**
   * Returns the request's refund details, with the payment label corrected in one case.
   *
   * <p>If staff pay a refund and the request gives no payment label, the refund is normally booked
   * under its order's label. But an order from an exchange can have the label {@code free} although
   * the buyer paid for the old tickets, and only the price difference was free. The buyer then gets
   * real money back. So this method sets the label {@code counter}, which stands for money that
   * staff paid by an unspecified method.
   */
  private static RefundDetails detailsFor(BoughtOrder bought, RefundDetails asked) {
    Paid paid = bought.paid();
    boolean waived = paid != null && paid.money() > 0 && PaidBy.isFree(bought.paidBy());
    return waived && !asked.payBack() && asked.paidBy() == null
        ? new RefundDetails(
            asked.units(),
            asked.ifUnused(),
            asked.cents(),
            false,
            asked.once(),
            PaidBy.COUNTER,
            false,
            null)
        : asked;
  }

  /**
   * Adds a cancellation whose amount the store has computed itself, as in a call-off. Unlike the
   * default for a client's request, it may cancel used tickets.
   *
   * @param parts how the amount divides between the shop, staff and the free part
   */
  public static CheckoutAnswer decide(
      JournalBook journal,
      JournalWriter writer,
      CheckoutRequest.Cancel cancel,
      BoughtOrder bought,
      Paid parts) {
    return new RefundRules(journal, cancel, detailsOf(cancel), bought).decide(writer, parts);
  }

  private long valueOfTaken() {
    return taken.stream().mapToLong(new TicketValues(journal, bought.order())::of).sum();
  }

  /**
   * Returns the amount to refund if the request gives none: the current value of the cancelled
   * tickets. Below the feature level {@code SAFE_DEFAULTS}, it is their original price, limited to
   * the part of the order's total that is not refunded yet.
   */
  private long defaultCents() {
    return hasSafeDefaults(journal)
        ? valueOfTaken()
        : Math.min(bought.order().unitPriceCents() * cancel.quantity(), remainingCents);
  }

  private CheckoutAnswer atValue() {
    CheckoutAnswer refused =
        cancel.quantity() > tickets.remaining()
            ? new CheckoutAnswer.TooMany(tickets.remaining())
            : take(requireNonNull(details.units()));
    if (refused != null) {
      return refused;
    }
    Paid parts =
        bought.paid() == null ? null : ofTaken(Payments.left(bought, journal, Long.MAX_VALUE));
    return new CheckoutAnswer.Refunded(made(), bought, row(valueOfTaken(), parts), 0, false);
  }

  private CheckoutAnswer decide(JournalWriter writer, @Nullable Paid parts) {
    // An order can have only one refund with each value of the field "once". Check this before all
    // other reasons for a refusal, so that a client that repeats a refund learns that the refund
    // has already been made.
    String once = details.once();
    if (once != null && journal.byKey(TicketIndex.withLabel(cancel.order(), once)) != null) {
      return refusal(Refusal.Reason.ALREADY_REFUNDED, 0);
    }
    if (cancel.quantity() > tickets.remaining()) {
      return new CheckoutAnswer.TooMany(tickets.remaining());
    }
    if (journal.level() < FeatureLevel.TICKETS) {
      return append(writer, null);
    }
    List<Integer> named = details.units();
    CheckoutAnswer refused = named == null ? choose() : take(named);
    if (refused != null) {
      return refused;
    }
    long cents = requireNonNullElseGet(details.cents(), this::defaultCents);
    if (cents > remainingCents) {
      return refusal(Refusal.Reason.TOO_MUCH, 0);
    }
    return bought.paid() == null
        ? append(writer, row(cents, null))
        : pay(writer, parts == null ? divide(cents) : parts);
  }

  /**
   * Divides a refund between the shop, staff and the free part, so that the money goes back the way
   * it came (promise P17 in docs/internals/correctness.md). The buyer gets no money for the free
   * part, unless the request itself specifies both who pays the refund and its amount.
   */
  private Paid divide(long cents) {
    Paid left = Payments.left(bought, journal, Long.MAX_VALUE);
    Paid worth =
        cancel.quantity() == 0 ? left.moneyFirst(cents, bought.currencyUnit()) : ofTaken(left);
    boolean named = !details.divides();
    String payer = PaidBy.of(row(cents, null), bought::paidBy);
    if (named && PaidBy.isFree(payer)) {
      return Paid.under(payer, cents);
    }
    long due = Math.min(left.money(), Math.max(worth.money(), cents - worth.free()));
    long money = named && details.cents() != null ? cents : Math.min(cents, due);
    long free = Math.min(worth.free(), Math.max(cents, worth.total()) - money);
    Paid paid =
        named
            ? Paid.under(payer, money)
            : (money == worth.money() ? worth : left).moneyFirst(money, bought.currencyUnit());
    return paid.plus(new Paid(0, 0, free));
  }

  private Paid ofTaken(Paid left) {
    var values = new TicketValues(journal, bought.order());
    var payments = new TicketPayments(bought, left, tickets.remaining(), values);
    return taken.stream().mapToObj(payments::of).reduce(Paid.NOTHING, Paid::plus);
  }

  /**
   * Writes the refund to the journal. Each payer's part gets its own record, so that every amount
   * in the feed has exactly one payer.
   */
  private CheckoutAnswer pay(JournalWriter writer, Paid parts) {
    Long byCard = details.byCard();
    if (byCard != null && byCard >= parts.money()) {
      return new CheckoutAnswer.Failed(new ApiProblem(400, PaidBy.TOO_MUCH_BY_CARD));
    }
    RefundRow first = firstPart(parts);
    CheckoutAnswer answer = append(writer, first);
    var last = new OrderCancelled(cancel.key(), bought, made(), first);
    if (first.cents() < parts.money()) {
      last =
          byCard != null
              ? last.nextPart(PaidBy.CARD, byCard)
              : last.nextPart(PaidBy.OWED, parts.staff());
      writer.append(last);
    }
    if (Math.max(first.cents(), parts.money()) < parts.total()) {
      writer.append(last.nextPart(PaidBy.FREE, parts.free()));
    }
    return answer;
  }

  private RefundRow firstPart(Paid parts) {
    RefundRow asked = row(parts.total(), parts);
    if (parts.money() == 0 && parts.free() > 0 && !Objects.equals(details.cents(), 0L)) {
      // A refund without a payment label is booked under the label of its order, so it needs no
      // label if the order's label is already "free".
      boolean asOrder = asked.paidBy() == null && PaidBy.isFree(bought.paidBy());
      return asked.with(parts.free(), false, asOrder ? null : PaidBy.FREE, parts);
    } else if (!details.divides()) {
      long cents = parts.money() - requireNonNullElse(details.byCard(), 0L);
      return asked.with(cents, asked.payBack(), asked.paidBy(), parts);
    } else if (parts.shop() == 0 && parts.staff() > 0) {
      return asked.with(parts.staff(), false, PaidBy.OWED, parts);
    }
    return asked.with(parts.shop(), parts.shop() > 0 || bought.paidBy() == null, null, parts);
  }

  /**
   * Selects the tickets that the request lists. Returns null if they can be cancelled, and
   * otherwise the refusal.
   */
  private @Nullable CheckoutAnswer take(List<Integer> named) {
    int quantity = bought.order().quantity();
    int used = 0;
    for (int unit : named) {
      if (unit > quantity) {
        return new CheckoutAnswer.Failed(
            new ApiProblem(
                400, "units names ticket " + unit + ", but the order has only " + quantity));
      }
      TicketState ticket = tickets.ticket(unit);
      if (ticket.cancelled()) {
        return refusal(Refusal.Reason.CANCELLED, unit);
      }
      used = used == 0 && ticket.used() ? unit : used;
    }
    units.addAll(named);
    named.forEach(taken::set);
    return used > 0 && details.ifUnused() ? refusal(Refusal.Reason.ALREADY_ADMITTED, used) : null;
  }

  /**
   * Selects the tickets for a request that lists none: first unused tickets, from the highest
   * number down, and then used ones. Returns null if they can be cancelled, and otherwise the
   * refusal.
   */
  private @Nullable CheckoutAnswer choose() {
    while (chosen < cancel.quantity() && unusedFrom > 1) {
      TicketState ticket = tickets.ticket(--unusedFrom);
      if (!ticket.cancelled() && !ticket.used()) {
        note(unusedFrom);
      }
    }
    while (chosen < cancel.quantity()) {
      TicketState ticket = tickets.ticket(--allFrom);
      if (!ticket.cancelled() && ticket.used()) {
        if (details.ifUnused()) {
          return refusal(Refusal.Reason.ALREADY_ADMITTED, allFrom);
        }
        note(allFrom);
      }
    }
    return null;
  }

  private void note(int unit) {
    taken.set(unit);
    if (chosen++ < Refund.MAX_UNITS) {
      units.add(unit);
    }
  }

  private CheckoutAnswer refusal(Refusal.Reason reason, int unit) {
    return new CheckoutAnswer.NotRefunded(reason, unit, remainingCents);
  }

  private RefundRow row(long cents, @Nullable Paid parts) {
    return new RefundRow(
        nextNumber(),
        cancel.quantity() > Refund.MAX_UNITS ? null : units.stream().sorted().toList(),
        details.units() != null,
        details.ifUnused(),
        cents,
        remainingCents - cents,
        details.payBack(),
        details.once(),
        cancel.by(),
        unusedFrom,
        allFrom,
        details.paidBy(),
        null,
        parts,
        null);
  }

  private int nextNumber() {
    RefundRow last = tickets.lastRefund();
    return last == null ? 1 : last.number() + 1;
  }

  private Cancellation made() {
    return new Cancellation(
        cancel.order(),
        cancel.quantity(),
        cancel.restock(),
        cancel.reason(),
        tickets.remaining() - cancel.quantity());
  }

  private CheckoutAnswer append(JournalWriter writer, @Nullable RefundRow row) {
    Cancellation made = made();
    var entry = new OrderCancelled(cancel.key(), bought, made, row);
    RefundRow shown = entry.row(this::nextNumber);
    writer.append(entry);
    return new CheckoutAnswer.Refunded(made, bought, shown, writer.wallMs(), false);
  }
}
