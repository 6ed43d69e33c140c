package toystore.protocol.api;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a call-off, which closes a pool and refunds its orders. A large call-off takes
 * several requests. The sums cover the whole call-off, including the refunds that earlier requests
 * from any client have made. In a dry run, the sums also include the refunds that the call-off
 * would still make.
 *
 * @param number identifies this call-off; null until it has begun
 * @param done whether the call-off is finished. While it is false, the client must repeat the
 *     request, and the sums are incomplete
 * @param amount the total amount of the refunds
 * @param owed the part of {@code amount} that the seller's staff must pay back to the buyers. Staff
 *     record a {@link Payout} when they pay a buyer, but that does not lower this sum
 * @param byHand the part of {@code amount} that the buyers had paid to staff, and that the online
 *     shop therefore does not pay back. It consists of {@code owed} and of any money that staff had
 *     already paid back when its refund was recorded
 * @param released the number of reservations that were released, or that would be released in a dry
 *     run
 * @param waiting the number of checkouts that were waiting in the pool's queue
 * @param held the number of the pool's units that are set aside for requests that are not decided
 *     yet. These requests may still place orders, so the call-off cannot finish until they are
 *     decided
 * @param free the part of {@code amount} that the buyers never paid. A ticket that staff give away
 *     is still booked at its price, so its refund has an amount, but nobody pays that amount back.
 *     Null if this part is 0
 */
public record CallOff(
    String pool,
    @Added @Nullable Long number,
    boolean dryRun,
    boolean done,
    long orders,
    BigDecimal amount,
    BigDecimal owed,
    BigDecimal byHand,
    int released,
    long waiting,
    long held,
    List<Row> products,
    List<String> warnings,
    @Added @Nullable BigDecimal free) {
  /**
   * The sums of a call-off for one product.
   *
   * @param choice what the call-off does with the product's tickets. {@code cancel} cancels them,
   *     {@code refund} refunds a fixed amount for each ticket, and {@code fair_share} refunds the
   *     part of the price that belongs to the called-off evening (see {@link CallOffRequest}). Null
   *     if no request has made this choice yet
   * @param each the amount that is refunded for each ticket, if the choice is {@code refund}
   * @param refundedOrders how many of the {@code orders} are already refunded
   */
  public record Row(
      String name,
      @Added @Nullable String title,
      List<String> otherPools,
      @Added @Nullable String choice,
      @Added @Nullable Price each,
      long orders,
      long tickets,
      BigDecimal amount,
      long refundedOrders,
      long refundedTickets,
      BigDecimal refundedAmount) {}
}
