package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.TicketEntry;
import toystore.order.journal.JournalBook;
import toystore.protocol.api.Ticket;

/**
 * Reads the state of one order's tickets from the journal. A ticket that was never admitted,
 * replaced or cancelled has no journal record, so no record has to be read for it.
 */
public final class OrderTickets {
  private final JournalBook journal;
  private final long end;
  private final UUID names;
  private final int remaining;
  private final @Nullable RefundRow lastRefund;

  /**
   * Reads the current state of the order with this number and quantity. The caller must make sure
   * that no other log entry is applied meanwhile.
   */
  public OrderTickets(JournalBook journal, long order, int quantity) {
    this(journal, order, quantity, Long.MAX_VALUE);
  }

  /**
   * Reads the order as it was before the journal record with the number {@code end}. Later records
   * are ignored, so log entries may be applied meanwhile.
   */
  OrderTickets(JournalBook journal, long order, int quantity, long end) {
    this.journal = journal;
    this.end = end;
    this.names = TicketIndex.ofOrder(order);
    long last = journal.value(names);
    // The value "last" from the journal's index is normally the record number of the order's newest
    // cancellation. Cancellations from releases without tickets did not set that value, so fall
    // back to the list of all the order's cancellations.
    List<Long> found =
        last != 0 && last < end ? List.of(last) : list(OrderCancelled.indexId(order));
    OrderCancelled newest =
        found.isEmpty() ? null : (OrderCancelled) journal.entry(found.getLast());
    this.remaining = newest == null ? quantity : newest.cancellation().remaining();
    this.lastRefund = newest == null ? null : newest.row(found::size);
  }

  private List<Long> list(UUID name) {
    List<Long> all = journal.list(name, -1, Integer.MAX_VALUE);
    return all.isEmpty() || all.getLast() < end ? all : all.stream().filter(n -> n < end).toList();
  }

  /** Returns the order's newest cancellation, or null if it has none. */
  @Nullable RefundRow lastRefund() {
    return lastRefund;
  }

  /** Returns the order's total less all its refunds, in cents. */
  public long remainingCents(long unitPriceCents) {
    return lastRefund == null ? unitPriceCents * remaining : lastRefund.remainingCents();
  }

  public int remaining() {
    return remaining;
  }

  /**
   * Returns a ticket number. Every ticket with this or a higher number is cancelled, unless it was
   * ever admitted. See {@link RefundRow#unusedFrom}.
   */
  int unusedFrom() {
    return lastRefund == null ? remaining + 1 : lastRefund.unusedFrom();
  }

  /**
   * Returns a ticket number. Every ticket with this or a higher number is cancelled, even if it was
   * admitted. See {@link RefundRow#allFrom}.
   */
  int allFrom() {
    return lastRefund == null ? remaining + 1 : lastRefund.allFrom();
  }

  public TicketState ticket(int unit) {
    List<Long> numbers = list(TicketIndex.ofUnit(names, unit));
    List<Ticket.Admission> admissions = new ArrayList<>();
    List<String> replacements = new ArrayList<>();
    boolean used = false;
    boolean named = false;
    for (long number : numbers) {
      JournalRecord record = requireNonNull(journal.record(number));
      switch (record.entry()) {
        case TicketEntry.TicketAdmitted made -> {
          String time = Instant.ofEpochMilli(TicketEntry.Original.of(record).wallMs()).toString();
          admissions.add(new Ticket.Admission(made.at(), time, made.by()));
          used = true;
        }
        case TicketEntry.TicketUndone made ->
            admissions.removeIf(each -> each.at().equals(made.at()));
        case TicketEntry.TicketReplaced _ ->
            replacements.add(TicketEntry.Original.of(record).hash());
        case OrderCancelled _ -> named = true;
        default -> throw new IllegalStateException("record " + number + " concerns no ticket");
      }
    }
    boolean cancelled = named || unit >= (used ? allFrom() : unusedFrom());
    return new TicketState(cancelled, admissions, used, replacements, numbers.size());
  }
}
