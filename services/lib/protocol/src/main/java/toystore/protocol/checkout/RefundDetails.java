package toystore.protocol.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * The optional fields of a request to cancel.
 *
 * @param units different tickets in ascending order, or null if the store chooses them
 * @param cents null for the price of the tickets, or what is left of the order's total
 * @param divides true if the request names no payer, so that the store chooses; otherwise null
 */
public record RefundDetails(
    @Nullable List<Integer> units,
    boolean ifUnused,
    @Nullable Long cents,
    boolean payBack,
    @Nullable String once,
    @Added @Nullable String paidBy,
    @Added @Nullable Boolean divides) {
  /** What a request without these fields means. */
  public static final RefundDetails DEFAULT =
      new RefundDetails(null, false, null, true, null, null, true);

  public RefundDetails(
      @Nullable List<Integer> units,
      boolean ifUnused,
      @Nullable Long cents,
      boolean payBack,
      @Nullable String once) {
    this(units, ifUnused, cents, payBack, once, null, null);
  }

  /** These details as a store below feature level 6 takes them. */
  RefundDetails undivided() {
    return new RefundDetails(units, ifUnused, cents, payBack, once, paidBy, null);
  }
}
