package toystore.protocol.api;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cancellation of an order's units with their refund, or a refund of money alone.
 *
 * <p>The store splits a refund into several cancellations if its money came from several sources:
 * one for the money that the online shop took, one for the money that the seller's staff took, and
 * one for the part of the price that was free.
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
 * @param time when the cancellation was recorded by the leader's wall clock, as an RFC 3339 time in
 *     UTC
 * @param by the name of the access token or certificate that made the request, or null if unknown
 * @param checkout the id of the checkout that placed the order, if there was one. It is filled only
 *     in the feed
 * @param paidBy the payment method with which staff gave the money back, such as {@code cash}, or
 *     {@code owed} if staff still had to pay it at the time of the refund
 * @param exchangedFor the id of the checkout for which the tickets were exchanged
 * @param calledOff the pool whose call-off has caused this refund
 * @param partOf if this is the second or third cancellation of a split refund, the {@code number}
 *     of the first; otherwise null
 * @param countsUnder the payment label under which the {@link Takings} list this refund, or an
 *     empty string if they list it under the online shop. It is filled only if {@code payBack} is
 *     false
 * @param owed the amount that staff owe the buyer for all cancellations of a split refund; null if
 *     it is 0. It is filled only in the answer to the refund request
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
