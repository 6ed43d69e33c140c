package toystore.internal.stored.ticket;

import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.TicketEntry;
import toystore.protocol.api.Added;

/**
 * A request about a ticket in the order log, with what the leader has found out for it. It has no
 * code, and the rules need no row of the order, which may be archived when a replica applies it.
 *
 * @param quantity the units of the order
 * @param scan null if the request replaces the code
 * @param original null unless the step repeats a change that a restore has dropped
 */
public record TicketStep(
    RequestKey key,
    long order,
    int quantity,
    int unit,
    @Nullable Scan scan,
    @Nullable String by,
    @Added TicketEntry.@Nullable Original original) {
  /**
   * An admission or its undo.
   *
   * @param replacements how many replacements came before the code that was shown
   * @param places the units that the ticket took of this place, or 0 if it is not valid there
   * @param admission the time of the admission that an undo means, or null for the present one
   */
  public record Scan(
      int replacements, String at, int places, boolean undo, @Added @Nullable String admission) {}
}
