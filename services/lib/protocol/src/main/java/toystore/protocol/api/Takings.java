package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The money that was taken and refunded on one day under one payment label, such as {@code cash} or
 * {@code card}.
 *
 * @param paidBy the payment label, or null for the money that the online shop has taken and paid
 *     back. The special label {@code owed} stands for the refunds that staff have yet to pay to
 *     buyers
 * @param refunded the sum of the refunds. When staff pay an owed refund (a {@link Payout}), its
 *     amount is subtracted from this sum under the label {@code owed}. So that sum is negative on a
 *     day on which staff paid out more than the day's new owed refunds
 * @param net the revenue less the refunds
 */
public record Takings(
    @Added @Nullable String paidBy, BigDecimal revenue, BigDecimal refunded, BigDecimal net) {}
