package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to exchange tickets of an order for a new basket. Begin with {@link #of}.
 *
 * @param units the numbers of the old tickets
 * @param expectedDifference the store refuses if the new total less the old value is another sum
 * @param paidBy how staff collect or return the difference; needed unless that is 0
 * @param ifUnused whether the store refuses if one of the old tickets was ever admitted
 */
public record ExchangeRequest(
    List<Integer> units,
    List<Basket.Line> lines,
    @Added @Nullable BigDecimal expectedDifference,
    @Added @Nullable String paidBy,
    @JsonProperty(required = true) boolean ifUnused) {
  public ExchangeRequest {
    units = List.copyOf(units);
    lines = List.copyOf(lines);
  }

  public static ExchangeRequest of(List<Integer> units, Basket.Line... lines) {
    return new ExchangeRequest(units, List.of(lines), null, null, true);
  }

  public ExchangeRequest expectingDifference(BigDecimal difference) {
    return new ExchangeRequest(units, lines, difference, paidBy, ifUnused);
  }

  public ExchangeRequest withPaidBy(@Nullable String label) {
    return new ExchangeRequest(units, lines, expectedDifference, label, ifUnused);
  }

  /** Also exchanges tickets that were admitted. The new ones then get in again. */
  public ExchangeRequest evenIfUsed() {
    return new ExchangeRequest(units, lines, expectedDifference, paidBy, false);
  }
}
