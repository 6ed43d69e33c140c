package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * Stock that products share, as clients see it.
 *
 * @param quantity the free units, without the reserved ones
 * @param limit the most units that one customer may have, or 0 for any number
 * @param opensAt an RFC 3339 time in UTC, or null if none is set
 * @param pace the most turns in a minute, or 0 for any number
 * @param waiting the number of checkouts in the queue
 * @param startsAt the beginning, if the pool is an evening
 * @param partOf the evening of which the pool is a share
 * @param door whether people are admitted here; null if the store does not know descriptions
 * @param calledOff null unless the pool is called off
 * @param held the units that undecided requests have taken, or null for none
 * @param doorForAll true if the pool is no evening and the seller has given it a door, so that it
 *     also admits tickets that have an evening; otherwise null
 */
public record Pool(
    String name,
    long quantity,
    long reserved,
    long sold,
    long limit,
    @Added @Nullable String opensAt,
    @Added @Nullable String closesAt,
    SaleState state,
    boolean queue,
    int pace,
    long waiting,
    long version,
    @Added @Nullable String title,
    @Added @Nullable String group,
    @Added @Nullable String startsAt,
    @Added @Nullable String partOf,
    @Added @Nullable Boolean door,
    @Added @Nullable CallOffState calledOff,
    @Added @Nullable Long held,
    @Added @Nullable Boolean doorForAll) {}
