package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether the opening and closing times of a product or pool currently allow it to be bought. */
public enum SaleState {
  UPCOMING,
  OPEN,
  CLOSED;

  /**
   * Combines two states, such as those of a product and its pool. The result is closed if either
   * state is closed, open if both are open, and otherwise upcoming.
   */
  public SaleState and(SaleState other) {
    return this == OPEN || other == CLOSED ? other : this;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
