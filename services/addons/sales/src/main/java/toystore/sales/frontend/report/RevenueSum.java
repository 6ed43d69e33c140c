package toystore.sales.frontend.report;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import toystore.internal.message.RevenuePage;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;

/**
 * The units and the money of one row of a report. Each sum of money is a 128-bit number of cents,
 * stored in two longs, because 9,224 of the largest possible orders overflow a long.
 */
final class RevenueSum implements Comparable<RevenueSum> {
  /** The approximate heap size of one {@link #copy}, including its slot in a list. */
  static final int BYTES = 88;

  private final long day;
  private final String name;
  private final String sortKey;
  private long sold;
  private long cancelled;
  private long revenueHigh;
  private long revenueLow;
  private long refundedHigh;
  private long refundedLow;

  RevenueSum(long day, String name) {
    this(day, name, sortKey(name));
  }

  private RevenueSum(long day, String name, String sortKey) {
    this.day = day;
    this.name = name;
    this.sortKey = sortKey;
  }

  long day() {
    return day;
  }

  void add(RevenuePage.Line line) {
    long price = line.unitPriceCents();
    sold += line.sold();
    revenueHigh += carry(revenueLow, price, line.sold());
    revenueLow += price * line.sold();
    cancelled += line.cancelled();
    refundedHigh += carry(refundedLow, price, line.cancelled());
    refundedLow += price * line.cancelled();
  }

  /** Returns the upper 64 bits of {@code low + price * units}, where {@code low} is unsigned. */
  private static long carry(long low, long price, long units) {
    return Math.multiplyHigh(price, units)
        + (Long.compareUnsigned(low + price * units, low) < 0 ? 1 : 0);
  }

  RevenueSum copy() {
    RevenueSum copy = new RevenueSum(day, name, sortKey);
    copy.sold = sold;
    copy.cancelled = cancelled;
    copy.revenueHigh = revenueHigh;
    copy.revenueLow = revenueLow;
    copy.refundedHigh = refundedHigh;
    copy.refundedLow = refundedLow;
    return copy;
  }

  SalesRow row(SalesQuery.By by) {
    BigDecimal revenue = money(revenueHigh, revenueLow);
    BigDecimal refunded = money(refundedHigh, refundedLow);
    String date = by == SalesQuery.By.DAY ? LocalDate.ofEpochDay(day).toString() : null;
    return new SalesRow(date, name, sold, cancelled, revenue, refunded, revenue.subtract(refunded));
  }

  private static BigDecimal money(long high, long low) {
    return high == 0 && low >= 0
        ? BigDecimal.valueOf(low, 2)
        : new BigDecimal(
            new BigInteger(ByteBuffer.allocate(16).putLong(high).putLong(low).array()), 2);
  }

  /**
   * Orders rows by day, and then by the code points of the name, which equals the byte order of
   * UTF-8.
   */
  @Override
  public int compareTo(RevenueSum other) {
    return day != other.day ? Long.compare(day, other.day) : sortKey.compareTo(other.sortKey);
  }

  /**
   * Returns a string whose natural order is the code point order of {@code name}. Java compares
   * UTF-16 chars, which gives that order only if the surrogates are moved above all other chars.
   */
  private static String sortKey(String name) {
    char[] key = name.toCharArray();
    boolean changed = false;
    for (int i = 0; i < key.length; i++) {
      if (key[i] >= Character.MIN_SURROGATE) {
        key[i] = (char) (Character.isSurrogate(key[i]) ? key[i] + 0x2000 : key[i] - 0x800);
        changed = true;
      }
    }
    return changed ? new String(key) : name;
  }
}
