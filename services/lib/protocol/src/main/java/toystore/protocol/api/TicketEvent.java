package toystore.protocol.api;

import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * The data of the feed's events about a ticket. It never has a code.
 *
 * @param at the place of an admission or its undo
 * @param places the units that the ticket took of that pool, or 1
 * @param by the name of the token or certificate, if the request had one
 */
public record TicketEvent(
    long orderNumber,
    int unit,
    @Added @Nullable String at,
    @Added @Nullable Integer places,
    @Added @Nullable String by) {}
