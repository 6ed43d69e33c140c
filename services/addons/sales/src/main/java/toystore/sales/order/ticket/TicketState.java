package toystore.sales.order.ticket;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketCode;

/**
 * The state of one ticket, derived from its journal records.
 *
 * @param admissions the admissions that have not been undone, oldest first
 * @param used whether the ticket was ever admitted, even if that was undone
 * @param replacements the running hashes of the records that gave the ticket new codes, oldest
 *     first
 * @param changes the number of the ticket's journal records
 */
public record TicketState(
    boolean cancelled,
    List<Ticket.Admission> admissions,
    boolean used,
    List<String> replacements,
    int changes) {
  /**
   * Returns whether the ticket is admitted at the door {@code at}. If {@code time} is not null, the
   * admission must have exactly that time.
   */
  boolean isAdmitted(String at, @Nullable String time) {
    return admissions.stream()
        .anyMatch(made -> made.at().equals(at) && (time == null || time.equals(made.time())));
  }

  /**
   * Returns the ticket as clients see it. The product's name is converted to its canonical form,
   * because the first release stored names as they were typed.
   */
  Ticket view(TicketCode code, LoggedOrder order, @Nullable Integer seats) {
    return new Ticket(
        code.text(),
        code.order(),
        code.unit(),
        ProductName.canonical(order.name()),
        cancelled ? Ticket.State.CANCELLED : Ticket.State.VALID,
        admissions,
        seats,
        null,
        null,
        null,
        null);
  }
}
