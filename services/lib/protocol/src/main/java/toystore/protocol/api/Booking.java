package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money: a sale, a refund or a payout. The sales report ({@link SalesRow}) and the
 * {@link Takings} are sums of bookings. A {@link Payout} is the payment of a refund that staff
 * still owed.
 *
 * @param day the date in the time zone of the report
 * @param time the time in UTC
 * @param kind "sale", "refund" or "payout"
 * @param paidBy the payment label under which the takings list this booking, such as "cash"; null
 *     if the online shop moved the money
 * @param exchangeOf the number of the old order if the booking is the refund or the sale of a
 *     ticket exchange; otherwise null
 * @param calledOff the pool whose call-off has caused this refund, or null
 */
public record Booking(
    String day,
    String time,
    String kind,
    long order,
    String name,
    int sold,
    int cancelled,
    BigDecimal revenue,
    BigDecimal refunded,
    BigDecimal net,
    @Nullable String paidBy,
    @Nullable Long exchangeOf,
    @Nullable String calledOff) {
  /**
   * The value of {@code kind} for a payout. Each payout has two bookings, which move its amount
   * from the label {@code owed} to the label with which staff paid it, such as {@code cash}.
   */
  public static final String PAYOUT = "payout";
}
