package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money: a sale, a refund or a payout. The sales report ({@link SalesRow}) and the
 * {@link Takings} are sums of bookings. A {@link Payout} records that staff have paid a buyer a
 * refund that they owed.
 *
 * @param day the date in the time zone of the report
 * @param time the time in UTC
 * @param kind "sale", "refund" or "payout"
 * @param paidBy the payment label under which the takings list this booking, such as "cash"; null
 *     if the online shop took or paid back the money
 * @param exchangeOf the number of the order whose tickets were exchanged, or null if the booking is
 *     not part of an exchange. An exchange is booked as a refund of the old tickets and a sale of
 *     the new tickets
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
   * The value of {@code kind} for a payout. Each payout has two bookings. The first removes the
   * amount from the refunds under the payment label {@code owed}. The second adds it to the refunds
   * under the label with which staff paid, such as {@code cash}.
   */
  public static final String PAYOUT = "payout";
}
