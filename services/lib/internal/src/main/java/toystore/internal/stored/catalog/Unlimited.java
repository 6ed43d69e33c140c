package toystore.internal.stored.catalog;

import toystore.protocol.api.ProductChange;

/**
 * The quantity {@code unlimited}. The store keeps it as a number that no sale reaches, so that all
 * rules of stock apply to it unchanged, and the API returns integers.
 */
public final class Unlimited {
  public static final String WORD = "unlimited";

  /** A thousand times the most that one change can add. */
  public static final long UNITS = ProductChange.UNLIMITED;

  private Unlimited() {}

  /** Whether a stock is unlimited. Sales lower the number, but by far less than half. */
  public static boolean is(long units) {
    return units > UNITS / 2;
  }

  /** The number, or the word if the stock is unlimited. */
  public static Object shown(long units) {
    return is(units) ? WORD : units;
  }
}
