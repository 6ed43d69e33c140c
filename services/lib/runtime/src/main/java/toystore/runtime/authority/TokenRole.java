package toystore.runtime.authority;

import java.util.Locale;

/** What a client with an access token may do. */
public enum TokenRole {
  /** May read products, orders and the state of the store. */
  READ,
  /** May do everything that {@link #READ} may, and buy. */
  BUY,
  /** May only admit tickets, and read products and pools. */
  DOOR,
  /**
   * May do everything that {@link #READ}, {@link #BUY} and {@link #DOOR} may. May also cancel
   * orders, list checkouts, read the feed, and see which customer has placed an order.
   */
  SELL,
  /** May do everything that {@link #SELL} may, and operate the store. */
  OPERATE;

  /** Returns the name of the role as it is written in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
