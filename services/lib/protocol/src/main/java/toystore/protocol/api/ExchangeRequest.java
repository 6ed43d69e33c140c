package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to exchange tickets of an order for new tickets. Create it with {@link #of}.
 *
 * @param units the numbers of the old tickets within their order
 * @param expectedDifference if not null, the store refuses the exchange unless the price of the new
 *     tickets minus the value of the old tickets is this amount
 * @param paidBy the payment method with which staff collect or pay back the difference, such as
 *     {@code cash}; required unless the difference is 0
 * @param ifUnused whether the store refuses the exchange if one of the old tickets was ever
 *     admitted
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

  /**
   * Returns a copy that also exchanges tickets that were already admitted. The new tickets are
   * unused, so their holders can enter again.
   */
  public ExchangeRequest evenIfUsed() {
    return new ExchangeRequest(units, lines, expectedDifference, paidBy, false);
  }
}
