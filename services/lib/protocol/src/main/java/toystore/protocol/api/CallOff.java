package toystore.protocol.api;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a call-off, which closes a pool and refunds its orders. The sums cover the whole
 * call-off, including the work of earlier requests from any client. In a dry run, they also include
 * the refunds that the call-off would still make.
 *
 * @param number identifies this call-off; null until it has begun
 * @param done whether the call-off is finished. While it is false, the client must repeat the
 *     request, and the sums are incomplete
 * @param amount the total amount of the refunds
 * @param owed the part of {@code amount} that the seller's staff have to pay back, each time
 *     recording a {@link Payout}
 * @param byHand the part of {@code amount} that staff took and that the online shop therefore does
 *     not pay back. It includes {@code owed}
 * @param released the number of reservations that were released, or that would be released in a dry
 *     run
 * @param waiting the number of checkouts that were waiting in the pool's queue
 * @param held the number of units for which the call-off still waits, because they may yet become
 *     orders
 * @param free the part of {@code amount} that the buyers got for free, so that nobody pays it back;
 *     null if it is 0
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
   * @param choice what happens to the product's tickets: {@code cancel}, {@code refund} or {@code
   *     fair_share} (see {@link CallOffRequest}); null if no request has chosen yet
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
