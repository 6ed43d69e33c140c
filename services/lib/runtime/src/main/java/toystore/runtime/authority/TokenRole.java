package toystore.runtime.authority;

import java.util.Locale;

/** What a client with an access token may do. */
public enum TokenRole {
  /** Read products, orders and the state of the store. */
  READ,
  /** Also buy. */
  BUY,
  /** Only admit tickets, and read products and pools. */
  DOOR,
  /** All of the above, and cancel orders, list checkouts, read the feed, and see who has bought. */
  SELL,
  /** Also operate the store. */
  OPERATE;

  /** The name of the role in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
