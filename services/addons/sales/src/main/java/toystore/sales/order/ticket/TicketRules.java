package toystore.sales.order.ticket;

import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.ticket.TicketStep;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;

/**
 * Decides admissions, undos and replacements when their log entry is applied
 * (docs/internals/design/tickets.md). The rules access neither storage nor network directly, so
 * that tests can run them on a model of the store.
 */
public record TicketRules(JournalBook journal, JournalWriter writer) {
  /** The decision about one {@link TicketStep}. */
  public sealed interface Outcome {}

  /**
   * The step has succeeded, and {@code ticket} is the state afterwards. {@code replayed} is true if
   * an earlier attempt with the same key had already made the change.
   */
  public record Changed(TicketState ticket, boolean replayed) implements Outcome {}

  public record Denied(Refusal.Reason reason, TicketState ticket) implements Outcome {}

  /** The step is refused, because a different request has already used its key. */
  public record OtherBody() implements Outcome {}

  public Outcome decide(TicketStep step) {
    OrderTickets tickets = new OrderTickets(journal, step.order(), step.quantity());
    TicketState ticket = tickets.ticket(step.unit());
    JournalRecord first = journal.byKey(step.key().id());
    if (first != null) {
      return step.key().equals(first.entry().key()) ? new Changed(ticket, true) : new OtherBody();
    }
    Refusal.Reason reason = objection(step.scan(), ticket);
    if (reason != null) {
      return new Denied(reason, ticket);
    }
    writer.append(entry(step));
    return new Changed(tickets.ticket(step.unit()), false);
  }

  /**
   * Returns the reason why the ticket's state forbids a change, or null if it allows it. The change
   * is an admission or an undo, or a replacement of the code if {@code scan} is null.
   */
  static Refusal.@Nullable Reason objection(TicketStep.@Nullable Scan scan, TicketState ticket) {
    if (scan != null && scan.replacements() != ticket.replacements().size()) {
      return Refusal.Reason.REPLACED;
    }
    if (scan != null && scan.undo()) {
      return ticket.isAdmitted(scan.at(), scan.admission()) ? null : Refusal.Reason.NOT_ADMITTED;
    }
    if (ticket.cancelled()) {
      return Refusal.Reason.CANCELLED;
    }
    if (scan != null && scan.places() == 0) {
      return Refusal.Reason.WRONG_PLACE;
    }
    if (scan != null && ticket.isAdmitted(scan.at(), null)) {
      return Refusal.Reason.ALREADY_ADMITTED;
    }
    // The number of changes is limited, because every request about a ticket reads all its records.
    return ticket.changes() >= Ticket.MAX_CHANGES ? Refusal.Reason.TOO_MANY : null;
  }

  private static TicketEntry entry(TicketStep step) {
    TicketStep.Scan scan = step.scan();
    if (scan == null) {
      return new TicketEntry.TicketReplaced(
          step.key(), step.order(), step.unit(), step.by(), step.original());
    }
    return scan.undo()
        ? new TicketEntry.TicketUndone(
            step.key(),
            step.order(),
            step.unit(),
            scan.at(),
            scan.places(),
            step.by(),
            step.original())
        : new TicketEntry.TicketAdmitted(
            step.key(),
            step.order(),
            step.unit(),
            scan.at(),
            scan.places(),
            step.by(),
            step.original());
  }
}
