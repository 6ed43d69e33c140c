package toystore.toyctl.cluster;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;

/**
 * Provides details and suggested commands for a request that the store has refused because of a
 * sale's opening or closing time, a queue, or the state of a ticket.
 */
final class RefusalHints {
  private RefusalHints() {}

  /**
   * Returns the text to append to the store's error message: the ticket with its admissions, or the
   * opening time of the sale. The text gives times in the given zone, because the store's message
   * has them in UTC. Returns an empty string if there is nothing to add.
   */
  static String messageSuffix(Refusal refusal, ZoneId zone) {
    if (refusal.ticket() != null) {
      String admissions = TicketText.admissions(refusal.ticket(), zone);
      return "; it is "
          + TicketText.name(refusal.ticket())
          + (admissions == null ? "" : ", admitted at " + admissions);
    }
    if (refusal.opensAt() == null) {
      return "";
    }
    String local = TicketText.local(refusal.opensAt(), zone);
    return local.endsWith("Z") ? "" : ", which is " + local;
  }

  /**
   * Returns the command to suggest for this refusal, or {@code otherwise} if there is no specific
   * suggestion.
   */
  static String remedy(@Nullable Refusal refusal, String otherwise) {
    if (refusal == null) {
      return otherwise;
    }
    Ticket ticket = refusal.ticket();
    return switch (refusal.reason()) {
      case NOT_OPEN ->
          "toyctl pool list   # checkout create --wait enters a queue before the opening";
      case CLOSED ->
          "toyctl product list   # pool set or product set --closes-at none reopens a sale";
      case OTHERS_WAITING -> "toyctl checkout create --help   # --wait joins the queue";
      case ALREADY_WAITING -> "toyctl checkout list --state waiting   # add --customer";
      case QUEUE_FULL -> "toyctl pool list";
      case WAITING -> "toyctl checkout get --help   # --await-turn waits for the turn";
      case ALREADY_ADMITTED ->
          ticket == null
              ? "toyctl order --help   # cancel and exchange take a used ticket with --even-if-used"
              : "toyctl ticket list " + ticket.orderNumber();
      case REPLACED, CANCELLED, NOT_ADMITTED ->
          ticket == null
              ? "toyctl ticket list --help   # shows the tickets of an order"
              : "toyctl ticket list " + ticket.orderNumber();
      case WRONG_PLACE -> "toyctl product list -o wide   # has the pools of each product";
      case TOO_MUCH, ALREADY_REFUNDED ->
          "toyctl order get --help   # --cancellations shows what was refunded";
      case WRONG_ORDER -> "toyctl checkout list --help   # finds a sale by customer or reference";
      default -> otherwise;
    };
  }
}
