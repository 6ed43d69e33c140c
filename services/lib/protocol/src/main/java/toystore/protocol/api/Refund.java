package toystore.protocol.api;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cancellation: the record that the store has cancelled and refunded units of an order, or has
 * refunded money without cancelling any unit.
 *
 * <p>The store splits one refund into up to three cancellations, depending on how the buyer had
 * paid. One covers the money that the online shop took, one the money that the seller's staff took,
 * and one the part of the price that the buyer got for free.
 *
 * @param number the sequence number of this cancellation within its order, from 1
 * @param quantity the number of cancelled units, or 0 if only money was refunded
 * @param remaining the number of units of the order that are not cancelled
 * @param units the numbers of the cancelled tickets; null if there are more than {@link #MAX_UNITS}
 * @param amount the money that the buyer gets back
 * @param payBack whether the online shop has to pay the amount back. False if the money is settled
 *     in another way, for example in cash
 * @param once the deduplication label from the request, or null. No other cancellation of the order
 *     has the same label
 * @param time when the cancellation was recorded, according to the leader's wall clock, as an RFC
 *     3339 time in UTC
 * @param by the name of the access token or certificate that made the request, or null if unknown
 * @param checkout the id of the checkout that placed the order, if the order came from a checkout.
 *     It is filled only in the feed
 * @param paidBy the payment method with which staff gave the money back, such as {@code cash}, or
 *     {@code owed} if staff had not paid the buyer yet when the refund was recorded
 * @param exchangedFor if the cancellation is part of an exchange, the id of the checkout with the
 *     new tickets
 * @param calledOff the pool whose call-off has caused this refund
 * @param partOf if this is the second or third cancellation of a split refund, the {@code number}
 *     of the first cancellation; otherwise null
 * @param countsUnder the payment label under which the {@link Takings} list this refund, or an
 *     empty string if the takings list it with the online shop's money. It is filled only if {@code
 *     payBack} is false
 * @param owed the amount that staff owe the buyer, summed over all cancellations of a split refund;
 *     null if it is 0. It is filled only in the answer to the refund request
 * @param proof the proof of the order; null if a node of an older release has answered
 */
public record Refund(
    long orderNumber,
    int number,
    int quantity,
    boolean restock,
    @Nullable String reason,
    int remaining,
    @Added @Nullable List<Integer> units,
    boolean ifUnused,
    BigDecimal amount,
    boolean payBack,
    @Added @Nullable String once,
    String time,
    @Added @Nullable String by,
    String name,
    Price unitPrice,
    @Added @Nullable String checkout,
    @Added @Nullable String customer,
    @Added @Nullable String paidBy,
    @Added @Nullable String exchangedFor,
    @Added @Nullable String calledOff,
    @Added @Nullable Integer partOf,
    @Added @Nullable String countsUnder,
    @Added @Nullable BigDecimal owed,
    @Added @Nullable String proof)
    implements FeedEvent.Data {
  /** The maximum number of tickets that a cancellation can list individually. */
  public static final int MAX_UNITS = 1_000;

  /** The maximum length of {@code once}, in characters. */
  public static final int MAX_ONCE = 64;
}
