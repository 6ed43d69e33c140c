package toystore.internal.stored.checkout;

import java.math.BigInteger;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * An amount in cents, split by who received the money (docs/internals/design/tickets.md). No part
 * is negative.
 *
 * @param shop the part that the buyer paid to the online shop
 * @param staff the part that the buyer paid to the seller's staff
 * @param free the part that nobody has paid
 */
public record Paid(long shop, long staff, long free) {
  public static final Paid NOTHING = new Paid(0, 0, 0);

  /**
   * Returns an amount that was paid entirely under one label of {@link PaidBy}. A null label means
   * the shop.
   */
  public static Paid under(@Nullable String label, long cents) {
    if (label == null) {
      return new Paid(cents, 0, 0);
    }
    return PaidBy.isFree(label) ? new Paid(0, 0, cents) : new Paid(0, cents, 0);
  }

  /** Returns the cents that the buyer has actually paid, which excludes the free part. */
  public long money() {
    return shop + staff;
  }

  public long total() {
    return money() + free;
  }

  public Paid plus(Paid other) {
    return new Paid(shop + other.shop, staff + other.staff, free + other.free);
  }

  public Paid minus(Paid part) {
    return new Paid(shop - part.shop, staff - part.staff, free - part.free);
  }

  public boolean hasSeveralParts() {
    return total() > Math.max(free, Math.max(shop, staff));
  }

  /**
   * Returns the rounding step, in cents, for dividing the amounts in {@code sums}. The step is the
   * currency's smallest unit, {@code unit}, if all amounts are multiples of it. Otherwise it is one
   * cent. That case occurs if, for example, an earlier release or a request to the API has stored
   * fractions of a yen.
   */
  public static int unitOf(int unit, long... sums) {
    return LongStream.of(sums).allMatch(sum -> sum % unit == 0) ? unit : 1;
  }

  /**
   * Takes {@code cents} out of the total, and returns how they split among the shop, the staff and
   * the free part. The result has the same proportions as the total. The rounding is monotonic: if
   * {@code cents} grows by whole currency units, no part of the result shrinks.
   *
   * @param unit the smallest unit of the currency, in cents; see {@link BoughtOrder#currencyUnit}
   */
  public Paid proportionalPart(long cents, int unit) {
    int step = unitOf(unit, cents, shop, staff, free);
    long paid = scaled(cents, money(), total()) / step * step;
    long online = scaled(paid, shop, money()) / step * step;
    return new Paid(online, paid - online, cents - paid);
  }

  /**
   * Splits {@code cents} of the total like {@link #proportionalPart}, but takes them from the money
   * that was actually paid first. Only the remainder comes from the free part.
   */
  public Paid moneyFirst(long cents, int unit) {
    long paid = Math.min(cents, money());
    return new Paid(shop, staff, 0).proportionalPart(paid, unit).plus(new Paid(0, 0, cents - paid));
  }

  /**
   * Returns the parts that remain after a refund of {@code cents} under a payment label. The refund
   * is subtracted from the shop's part if the label is null, from the free part if it is "free",
   * and otherwise from the staff's part. If the refund exceeds that part, the excess is subtracted
   * from the other parts.
   */
  public Paid afterRefund(@Nullable String label, long cents) {
    long total = Math.max(0, total() - cents);
    long paid = PaidBy.isFree(label) ? Math.min(money(), total) : Math.max(0, money() - cents);
    long online = label == null ? Math.max(0, shop - cents) : Math.min(shop, paid);
    return new Paid(online, paid - online, total - paid);
  }

  private static long scaled(long cents, long part, long whole) {
    return part == 0 || part == whole
        ? Math.min(cents, part)
        : BigInteger.valueOf(cents)
            .multiply(BigInteger.valueOf(part))
            .divide(BigInteger.valueOf(whole))
            .longValueExact();
  }
}
