package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * The content of a feed event about a ticket: an admission, the undo of an admission, or the
 * replacement of the ticket's code. It never contains the secret code of the ticket.
 *
 * @param at the door of the admission or the undo: the name of a pool, or of the ticket's product
 *     if the product itself serves as the door. Null for a replacement
 * @param places the number of people that the ticket lets in at that door. It equals the number of
 *     units that the ticket took from the door's pool, or is 1 if the product serves as the door.
 *     Null for a replacement
 * @param by the name of the access token or certificate that made the request, or null if the
 *     request had neither
 * @param proof the proof of the ticket's order; null if a node of an older release has answered
 */
public record TicketEvent(
    long orderNumber,
    int unit,
    @Added @Nullable String at,
    @Added @Nullable Integer places,
    @Added @Nullable String by,
    @Added @Nullable String proof)
    implements FeedEvent.Data {
  /** Returns a copy of this event with the proof of its order. */
  public TicketEvent withProof(String text) {
    return new TicketEvent(orderNumber, unit, at, places, by, text);
  }
}
