package toystore.internal.stored.ticket;

import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.TicketEntry;
import toystore.protocol.api.Added;

/**
 * A request about a ticket as the order log stores it, together with the data that the leader has
 * looked up for it. The step does not contain the ticket's code. A replica can apply the step
 * without reading the order, which may be archived by then.
 *
 * @param quantity the number of tickets in the order
 * @param scan the admission or undo; null if the request replaces the ticket's code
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
   * @param replacements how often the ticket's code had been replaced when the scanned code was
   *     issued
   * @param at the door at which the ticket was scanned
   * @param places the number of people that the ticket admits at this door, or 0 if the ticket is
   *     not valid there
   * @param admission for an undo, the time of the admission to undo; null to undo the current
   *     admission
   */
  public record Scan(
      int replacements, String at, int places, boolean undo, @Added @Nullable String admission) {}
}
