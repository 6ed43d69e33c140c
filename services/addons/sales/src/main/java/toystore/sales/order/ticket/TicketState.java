package toystore.sales.order.ticket;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketCode;

/**
 * What has happened to one ticket.
 *
 * @param admissions those that are not undone, oldest first
 * @param used whether it was ever admitted, even if that was undone
 * @param replacements the running hashes of the records that gave it new codes, oldest first
 * @param changes the number of its records
 */
public record TicketState(
    boolean cancelled,
    List<Ticket.Admission> admissions,
    boolean used,
    List<String> replacements,
    int changes) {
  /** Whether the ticket has an admission at this place. With a time, only that one counts. */
  boolean isAdmitted(String at, @Nullable String time) {
    return admissions.stream()
        .anyMatch(made -> made.at().equals(at) && (time == null || time.equals(made.time())));
  }

  /** What clients see. The first release stored names as they were typed. */
  Ticket view(TicketCode code, LoggedOrder order, @Nullable Integer places) {
    return new Ticket(
        code.text(),
        code.order(),
        code.unit(),
        ProductName.canonical(order.name()),
        cancelled ? Ticket.State.CANCELLED : Ticket.State.VALID,
        admissions,
        places,
        null,
        null,
        null,
        null);
  }
}
