package toystore.internal.stored.checkout;

import org.jspecify.annotations.Nullable;

/**
 * Units that were taken back from an order, as the journal stores them.
 *
 * @param restock whether the units can be bought again
 * @param remaining the units of the order that are not cancelled after this cancellation
 */
public record Cancellation(
    long orderNumber, int quantity, boolean restock, @Nullable String reason, int remaining) {}
