package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether the sale times of a product or pool allow it to be bought. */
public enum SaleState {
  UPCOMING,
  OPEN,
  CLOSED;

  /** The state of something that needs both this one and another one. */
  public SaleState and(SaleState other) {
    return this == OPEN || other == CLOSED ? other : this;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
