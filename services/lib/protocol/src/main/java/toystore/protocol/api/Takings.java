package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The money that was taken and refunded on one day under one payment label, such as {@code cash} or
 * {@code card}.
 *
 * @param paidBy the payment label, or null for all money that the online shop has moved. The label
 *     {@code owed} collects the refunds that staff have yet to pay to buyers
 * @param refunded the sum of the refunds. Under the label {@code owed}, each {@link Payout} is
 *     subtracted. So the value is negative if staff paid out more on that day than was newly owed
 * @param net the revenue less the refunds
 */
public record Takings(
    @Added @Nullable String paidBy, BigDecimal revenue, BigDecimal refunded, BigDecimal net) {}
