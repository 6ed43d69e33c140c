package toystore.protocol.api;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payment in which the seller's staff gave a buyer all the money that they still owed for an
 * order. Staff owe a buyer money if the buyer paid them for tickets, and the store later refunded
 * those tickets, for example in a call-off.
 *
 * @param paidBy the payment method, such as {@code cash}
 * @param time when the payout was recorded, according to the leader's wall clock, as an RFC 3339
 *     time in UTC
 * @param by the name of the access token or certificate that recorded the payout, or null if
 *     unknown
 */
public record Payout(
    long orderNumber, BigDecimal amount, String paidBy, String time, @Added @Nullable String by) {
  /**
   * The amount that staff still owe the buyer of an order, and the payouts for that order, oldest
   * first.
   *
   * @param proof the proof of the order, which is present even if the order is archived; null if a
   *     node of an older release has answered
   */
  public record Account(
      long orderNumber, BigDecimal owed, List<Payout> payouts, @Added @Nullable String proof) {}
}
