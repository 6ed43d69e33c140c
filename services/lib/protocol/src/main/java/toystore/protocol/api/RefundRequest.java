package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to cancel tickets of an order, or to give money back. Create it with {@link
 * #ofQuantity}, {@link #ofUnits} or {@link #ofAmount}.
 *
 * @param restock whether the cancelled units go on sale again
 * @param units the numbers of the tickets to cancel. If it is null, the store chooses the tickets,
 *     and takes unused tickets first
 * @param ifUnused whether the store refuses the request if one of the tickets to cancel was ever
 *     admitted
 * @param amount the money that the buyer gets back. If it is null, the buyer gets the price of the
 *     cancelled tickets, less any money that was already refunded for them
 * @param payBack if true, whoever took the buyer's payment pays it back: the online shop pays back
 *     the money that it took, and the store records that the seller's staff owe the money that they
 *     took. If false, the money is settled in another way, and the shop pays nothing
 * @param once a label that prevents a duplicate refund. The store accepts each label only once for
 *     an order, even from different clients
 * @param paidBy the payment method if the seller's own staff gave the money back, such as {@code
 *     cash}
 */
public record RefundRequest(
    int quantity,
    boolean restock,
    @Added @Nullable String reason,
    @Added @Nullable List<Integer> units,
    @JsonProperty(required = true) boolean ifUnused,
    @Added @Nullable BigDecimal amount,
    @JsonProperty(required = true) boolean payBack,
    @Added @Nullable String once,
    @Added @Nullable String paidBy) {

  /** Creates a request that cancels this number of unused tickets. */
  public static RefundRequest ofQuantity(int quantity, boolean restock) {
    return new RefundRequest(quantity, restock, null, null, quantity > 0, null, true, null, null);
  }

  /**
   * Creates a request that cancels the tickets with these numbers. The store refuses it if one of
   * them was ever admitted.
   */
  public static RefundRequest ofUnits(List<Integer> units, boolean restock) {
    return new RefundRequest(
        units.size(), restock, null, List.copyOf(units), true, null, true, null, null);
  }

  /** Creates a request that gives money back and cancels no ticket. */
  public static RefundRequest ofAmount(BigDecimal amount) {
    return ofQuantity(0, false).withAmount(amount);
  }

  public RefundRequest withAmount(@Nullable BigDecimal newAmount) {
    return new RefundRequest(
        quantity, restock, reason, units, ifUnused, newAmount, payBack, once, paidBy);
  }

  public RefundRequest withReason(@Nullable String newReason) {
    return new RefundRequest(
        quantity, restock, newReason, units, ifUnused, amount, payBack, once, paidBy);
  }

  public RefundRequest onlyIfUnused() {
    return new RefundRequest(quantity, restock, reason, units, true, amount, payBack, once, paidBy);
  }

  /** Returns a copy that also cancels tickets that were already admitted. */
  public RefundRequest evenIfUsed() {
    return new RefundRequest(
        quantity, restock, reason, units, false, amount, payBack, once, paidBy);
  }

  public RefundRequest withoutPayingBack() {
    return new RefundRequest(
        quantity, restock, reason, units, ifUnused, amount, false, once, paidBy);
  }

  public RefundRequest onlyOnce(@Nullable String label) {
    return new RefundRequest(
        quantity, restock, reason, units, ifUnused, amount, payBack, label, paidBy);
  }

  /**
   * Returns a copy for a refund that the seller's staff pay, so that the online shop pays nothing.
   * The label is the payment method, such as {@code cash}, under which the daily {@link Takings}
   * list the refund.
   */
  public RefundRequest withPaidBy(String label) {
    return new RefundRequest(
        quantity, restock, reason, units, ifUnused, amount, false, once, label);
  }
}
