package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * Whether a product can be bought. If several constants apply to a product, its availability is the
 * constant that is declared first.
 */
public enum Availability {
  /** One of the product's pools is called off. */
  CALLED_OFF,
  CLOSED,
  UPCOMING,
  ON_SALE,
  /**
   * No unit is free, but some units are reserved and not sold yet. These units go on sale again if
   * their checkouts expire or are released.
   */
  ALL_RESERVED,
  SOLD_OUT;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
