package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A row of the sales report. A cancellation is counted on the day on which it was made, not on the
 * day of the order, and with the amount that was actually refunded.
 *
 * @param day a date such as {@code 2027-01-08}; null in a report by product
 * @param sold the number of units that were ordered, including units that were cancelled later
 * @param net the revenue less the refunds. It can be negative
 */
public record SalesRow(
    @Added @Nullable String day,
    String name,
    long sold,
    long cancelled,
    BigDecimal revenue,
    BigDecimal refunded,
    BigDecimal net) {}
