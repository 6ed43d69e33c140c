package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * A pool as clients see it. A pool is stock that several products share.
 *
 * @param quantity the number of free units, which excludes reserved units
 * @param limit the maximum number of units that one customer may have, or 0 for no limit
 * @param opensAt when the sale opens, as an RFC 3339 time in UTC, or null if no opening is set
 * @param pace the maximum number of waiting checkouts that get a reservation from the queue in a
 *     minute, or 0 for no limit
 * @param waiting the number of checkouts in the queue
 * @param startsAt when the performance begins, if the pool is an evening
 * @param partOf if the pool is a share (a limited part of an evening, such as its balcony), the
 *     name of that evening
 * @param door whether tickets are admitted at this pool; null if the store is too old to support
 *     this field
 * @param calledOff the state of the pool's call-off, or null if the pool is not called off
 * @param held the number of units that are set aside for requests that are not decided yet, or null
 *     if there are none
 * @param doorForAll true if this pool is not an evening and the seller has explicitly given it a
 *     door, as for a dinner before a show; otherwise null. Such a pool admits all tickets that took
 *     units from it. Without the explicit door, a ticket that includes an evening would be admitted
 *     only at its evenings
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
