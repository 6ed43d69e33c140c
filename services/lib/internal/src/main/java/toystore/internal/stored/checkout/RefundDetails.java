package toystore.internal.stored.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/**
 * The optional fields of a request to cancel.
 *
 * @param units different tickets in ascending order, or null if the store chooses them
 * @param cents null for the value of the tickets
 * @param divides whether the request names no payer, so that the store chooses
 * @param byCard the cents of the money that count under {@link PaidBy#CARD}, and not under {@code
 *     paidBy}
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
  /** The details of a request without these fields, before the rules add their defaults. */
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

  /** These details as the key of a request has them. */
  RefundDetails undivided() {
    return new RefundDetails(units, ifUnused, cents, payBack, once, paidBy, false, byCard);
  }
}
