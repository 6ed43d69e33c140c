package toystore.internal.stored.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/**
 * The optional fields of a request to cancel tickets or to refund money.
 *
 * @param units the numbers of the tickets to cancel, distinct and in ascending order; null if the
 *     store chooses them
 * @param ifUnused whether the request is refused if one of the tickets was already admitted
 * @param cents the amount to refund, or null for the value of the tickets
 * @param payBack whether the shop pays the money back
 * @param once a label that only one refund of the order may have, which prevents a duplicate refund
 * @param divides true if the request does not say who pays the refund. The store then splits the
 *     refund between the shop and the staff, according to who took the buyer's money
 * @param byCard the cents that are booked under {@link PaidBy#CARD}. The rest of the money is
 *     booked under {@code paidBy}
 */
public record RefundDetails(
    @Nullable List<Integer> units,
    boolean ifUnused,
    @Nullable Long cents,
    boolean payBack,
    @Nullable String once,
    @Added @Nullable String paidBy,
    @Added boolean divides,
    @Added @Nullable Long byCard) {
  /**
   * The details of a request that sets none of these fields. The refund rules apply further
   * defaults later.
   */
  public static final RefundDetails DEFAULT =
      new RefundDetails(null, false, null, true, null, null, true, null);

  public RefundDetails(
      @Nullable List<Integer> units,
      boolean ifUnused,
      @Nullable Long cents,
      boolean payBack,
      @Nullable String once) {
    this(units, ifUnused, cents, payBack, once, null, false, null);
  }

  public RefundDetails ifUnused(boolean refusesUsed) {
    return new RefundDetails(units, refusesUsed, cents, payBack, once, paidBy, divides, byCard);
  }

  /**
   * Returns these details with {@code divides} set to false. The hash by which the store recognises
   * a repeated request ({@link RequestKey#digest}) is computed from this form, so it does not
   * depend on {@code divides}.
   */
  RefundDetails undivided() {
    return new RefundDetails(units, ifUnused, cents, payBack, once, paidBy, false, byCard);
  }
}
