package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether a product can be bought. It has the first of these values that applies. */
public enum Availability {
  /** One of its pools is called off. */
  CALLED_OFF,
  CLOSED,
  UPCOMING,
  ON_SALE,
  /** Nothing is free, but the end of reservations could change that. */
  ALL_RESERVED,
  SOLD_OUT;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
