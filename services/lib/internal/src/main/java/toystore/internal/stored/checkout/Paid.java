package toystore.internal.stored.checkout;

import java.math.BigInteger;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Who has taken a sum, in cents (docs/internals/design/tickets.md). No part is negative.
 *
 * @param free the part that nobody has paid
 */
public record Paid(long shop, long staff, long free) {
  public static final Paid NOTHING = new Paid(0, 0, 0);

  /** A sum that has moved under one label of {@link PaidBy}. */
  public static Paid under(@Nullable String label, long cents) {
    if (label == null) {
      return new Paid(cents, 0, 0);
    }
    return PaidBy.isFree(label) ? new Paid(0, 0, cents) : new Paid(0, cents, 0);
  }

  /** What the buyer has paid. */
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
   * The unit in which these sums can be divided: the given one if all of them are whole in it, and
   * otherwise a cent. A store with yen can have fractions from an earlier release or from the API.
   */
  public static int unitOf(int unit, long... sums) {
    return LongStream.of(sums).allMatch(sum -> sum % unit == 0) ? unit : 1;
  }

  /**
   * A part of the total in the same proportions. No part shrinks when the cents grow by whole
   * units.
   *
   * @param unit see {@link BoughtOrder#unit}
   */
  public Paid share(long cents, int unit) {
    int step = unitOf(unit, cents, shop, staff, free);
    long paid = scaled(cents, money(), total()) / step * step;
    long online = scaled(paid, shop, money()) / step * step;
    return new Paid(online, paid - online, cents - paid);
  }

  /** A part of the total with as much money as possible. */
  public Paid moneyFirst(long cents, int unit) {
    long paid = Math.min(cents, money());
    return new Paid(shop, staff, 0).share(paid, unit).plus(new Paid(0, 0, cents - paid));
  }

  /**
   * What is left after a refund under a label. Whoever returns more than they took returns the rest
   * in the name of the others.
   */
  public Paid after(@Nullable String label, long cents) {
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
