package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to cancel tickets of an order, or to give money back. Begin with {@link #ofQuantity},
 * {@link #ofUnits} or {@link #ofAmount}.
 *
 * @param restock whether the units can be bought again
 * @param units which tickets; without it, the store takes unused ones first
 * @param ifUnused whether the store refuses if one of these tickets was ever admitted
 * @param amount what the buyer gets back; without it, the price less these units' part of earlier
 *     refunds
 * @param payBack false if the money is settled in another way, so that the shop pays nothing. With
 *     true, the shop pays back what it took, and what staff took is owed
 * @param once a label that the store accepts only once for each order, from whichever client
 * @param paidBy how the seller's own staff returned the money, such as {@code cash}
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

  /** Cancels this many unused tickets. */
  public static RefundRequest ofQuantity(int quantity, boolean restock) {
    return new RefundRequest(quantity, restock, null, null, quantity > 0, null, true, null, null);
  }

  /** Cancels the tickets with these numbers, unless one of them was used. */
  public static RefundRequest ofUnits(List<Integer> units, boolean restock) {
    return new RefundRequest(
        units.size(), restock, null, List.copyOf(units), true, null, true, null, null);
  }

  /** Gives money back, and cancels no ticket. */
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

  /** Also cancels tickets that were admitted. */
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

  /** Staff return the money, so the shop pays nothing. The takings count it under this label. */
  public RefundRequest withPaidBy(String label) {
    return new RefundRequest(
        quantity, restock, reason, units, ifUnused, amount, false, once, label);
  }
}
