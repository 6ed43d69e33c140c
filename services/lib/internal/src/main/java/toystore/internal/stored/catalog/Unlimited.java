package toystore.internal.stored.catalog;

import toystore.protocol.api.ProductChange;

/**
 * The quantity {@code unlimited}. The store represents it as a number so large that sales never use
 * it up. So all rules of stock apply to it unchanged, and the API can return an integer.
 */
public final class Unlimited {
  public static final String WORD = "unlimited";

  /**
   * The number that represents an unlimited quantity. It is a thousand times the largest quantity
   * that one change can add.
   */
  public static final long UNITS = ProductChange.UNLIMITED;

  private Unlimited() {}

  /**
   * Returns whether a quantity is unlimited. Sales lower the number below {@link #UNITS}, but by
   * far less than half.
   */
  public static boolean is(long units) {
    return units > UNITS / 2;
  }

  /** Returns the quantity for display: the word "unlimited", or the number. */
  public static Object shown(long units) {
    return is(units) ? WORD : units;
  }
}
