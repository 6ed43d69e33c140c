package toystore.protocol.api;

import java.math.BigDecimal;

/**
 * The result of an exchange, which cancels tickets of an order and sells new tickets in one step.
 *
 * @param cancellation the cancellation of the old tickets
 * @param checkout the checkout with the new tickets
 * @param difference the amount that the caller collects from the buyer, or pays to the buyer if it
 *     is negative. If the buyer got the old tickets wholly or partly for free, that unpaid part of
 *     their price is never paid out
 */
public record Exchange(Refund cancellation, Checkout checkout, BigDecimal difference) {}
