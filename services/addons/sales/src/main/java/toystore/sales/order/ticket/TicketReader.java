package toystore.sales.order.ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.message.Found;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.OrderLog;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.order.payment.Payments;

/** Reads tickets for clients, as they were when this reader was created. Not thread-safe. */
final class TicketReader {
  /**
   * The format of a cursor in a list of tickets: the order's number, and the ticket's number within
   * that order.
   */
  private static final Pattern CURSOR = Pattern.compile("([0-9]{1,18})-([0-9]{1,7})");

  private final OrderLog log;
  private final TicketCodes codes;
  private final long end;
  private final int unitCents;

  TicketReader(OrderLog log, int unitCents) {
    this.log = log;
    this.unitCents = unitCents;
    this.end = log.counts().records();
    this.codes = log.feature(TicketFeature.class).codes();
  }

  /**
   * Returns the ticket with this code. Throws an {@link ApiException} if the code is unknown or was
   * replaced, or if the order is archived.
   */
  Ticket ticket(TicketCode code) {
    LoggedOrder order = log.lookup().kept(code.order());
    if (order == null) {
      throw TicketCode.unknown();
    }
    int replacements = codes.replacementsBefore(code, order, log.journal());
    TicketState state = ticketsOf(order).ticket(code.unit());
    Ticket ticket = state.view(code, order, null);
    if (replacements < state.replacements().size()) {
      throw new TicketAnswer.Refused(Refusal.Reason.REPLACED, ticket).error(null);
    }
    return ticket;
  }

  private OrderTickets ticketsOf(LoggedOrder order) {
    return new OrderTickets(log.journal(), order.number(), order.quantity(), end);
  }

  /**
   * Returns a page of the tickets of one order.
   *
   * @param after the cursor at which the previous page ended, or null for the first page
   */
  Found<List<Ticket>> ofOrder(long number, @Nullable String after, int limit, boolean withCodes) {
    return page(number, 1, null, after, limit, withCodes);
  }

  /** Like {@link #ofOrder}, for all orders of a confirmed checkout. */
  Found<List<Ticket>> ofCheckout(CheckoutRow checkout, @Nullable String after, int limit) {
    return page(checkout.firstOrder(), checkout.lines().size(), checkout, after, limit, true);
  }

  /**
   * Returns a page of the tickets of consecutive orders.
   *
   * @param checkout the checkout that placed these orders. If it is null, the checkout of each
   *     order is searched in the journal
   */
  Found<List<Ticket>> page(
      long firstOrder,
      int orders,
      @Nullable CheckoutRow checkout,
      @Nullable String after,
      int limit,
      boolean withCodes) {
    long number = firstOrder;
    int unit = 0;
    if (after != null) {
      Matcher cursor = CURSOR.matcher(after);
      number = cursor.matches() ? Long.parseLong(cursor.group(1)) : -1;
      if (number < firstOrder || number - firstOrder >= orders) {
        throw ApiException.badRequest(
            "after must name a ticket of this list by its order and unit, such as "
                + firstOrder
                + "-1");
      }
      unit = Integer.parseInt(cursor.group(2));
    }
    List<Ticket> page = new ArrayList<>();
    ByteBudget budget = new ByteBudget();
    for (; number < firstOrder + orders; number++, unit = 0) {
      LoggedOrder order = log.lookup().kept(number);
      if (order == null) {
        throw ApiException.notFound("order not found", Long.toString(number), null);
      }
      OrderTickets tickets = ticketsOf(order);
      TicketValues values = new TicketValues(log.journal(), order.sale(), end);
      BoughtOrder sale =
          Payments.inUnit(new BoughtOrder(order.sale(), null), log.journal(), unitCents);
      BoughtOrder bought =
          checkout == null
              ? Payments.withPayment(sale, log.journal())
              : Payments.withPayment(sale, checkout, log.journal());
      var payments =
          new TicketPayments(
              bought, Payments.left(bought, log.journal(), end), tickets.remaining(), values);
      while (++unit <= order.quantity()) {
        TicketState state = tickets.ticket(unit);
        // Charge the budget for each journal record of the ticket. This limits the reads, and also
        // the size of the answer, because each admission in the answer has a record.
        if (page.size() == limit || !budget.tryAdd(ByteBudget.FIXED * state.changes())) {
          return new Found<>(page, page.getLast().orderNumber() + "-" + page.getLast().unit());
        }
        Ticket ticket =
            state
                .view(codes.current(order, unit, state), order, null)
                .listed(new Price(values.of(unit)), bought.paidBy());
        Paid paid = payments.of(unit);
        ticket = ticket.takenBy(new Price(paid.shop()), new Price(paid.staff()));
        page.add(withCodes ? ticket : ticket.withoutCode());
      }
    }
    return new Found<>(page, null);
  }
}
