package toystore.protocol.api;

import java.math.BigDecimal;

/**
 * Old tickets have become new ones.
 *
 * @param difference what the caller collects, or returns if it is negative. What nobody has paid is
 *     never returned
 */
public record Exchange(Refund cancellation, Checkout checkout, BigDecimal difference) {}
