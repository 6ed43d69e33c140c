package toystore.sales.message;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.purchase.UndecidedAnswer;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;

/** The order leader's answer to a {@link TicketRequest}. */
public sealed interface TicketAnswer extends CborRecord {
  /**
   * The request has succeeded. {@code replayed} is true if an earlier attempt with the same key had
   * already made the change.
   */
  @CborTag(0)
  record Done(Ticket ticket, boolean replayed) implements TicketAnswer {}

  /** The request is refused because of the ticket's state, and has had no effect. */
  @CborTag(1)
  record Refused(Refusal.Reason reason, Ticket ticket) implements TicketAnswer {
    /**
     * Returns the API error for the client.
     *
     * @param at the door at which the ticket was scanned, or null if the request is not a scan
     */
    public ApiException error(@Nullable String at) {
      String message =
          switch (reason) {
            case REPLACED -> "this code was replaced; the ticket has a new one";
            case CANCELLED -> "this ticket is cancelled";
            case WRONG_PLACE ->
                "this ticket for '" + ticket.name() + "' is not valid at '" + at + "'";
            case ALREADY_ADMITTED -> "this ticket is already admitted at '" + at + "'";
            case NOT_ADMITTED ->
                ticket.admissions().stream().anyMatch(made -> made.at().equals(at))
                    ? "this ticket has another admission at '" + at + "' now, so nothing was undone"
                    : "this ticket is not admitted at '" + at + "', so nothing was undone";
            case TOO_MANY ->
                "a ticket can be admitted, undone and replaced "
                    + Ticket.MAX_CHANGES
                    + " times in all; exchange this one for a new ticket";
            default -> throw new IllegalStateException("no ticket is refused with " + reason);
          };
      return ApiException.refused(new ApiProblem(409, message), Refusal.of(reason, ticket));
    }
  }

  /** Any other error. The request has had no effect. */
  @CborTag(2)
  record Failed(ApiProblem problem) implements TicketAnswer {}

  /** The request may or may not have had an effect, and must be repeated. */
  @CborTag(3)
  record Undecided(String why) implements TicketAnswer, UndecidedAnswer {}

  /** One answer for each request of a batch. */
  record Batch(List<TicketAnswer> answers) implements CborRecord {}
}
