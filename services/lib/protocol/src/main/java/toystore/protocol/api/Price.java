package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** A price in cents. JSON and text show a price as a decimal number with two decimal places. */
public record Price(long cents) {
  /**
   * The largest price, in cents. The largest quantity times the largest price still fits in a long.
   */
  public static final long MAX_CENTS = 1_000_000_000L;

  private static final String TOO_PRECISE = "price must have at most two decimal places: ";

  public Price {
    if (cents < 0 || cents > MAX_CENTS) {
      throw new IllegalArgumentException("price must be from 0 to " + MAX_CENTS / 100);
    }
  }

  /**
   * Converts a decimal number such as 15.99. Rejects a number with more than two decimal places
   * instead of rounding it.
   */
  @JsonCreator
  public static Price of(BigDecimal amount) {
    // Check the magnitude first, because setScale would expand 1e999999999 to a billion digits.
    long magnitude = (long) amount.precision() - amount.scale();
    if (magnitude < -12 && amount.signum() != 0) {
      throw new IllegalArgumentException(TOO_PRECISE + amount);
    }
    if (Math.abs(magnitude) > 12 || amount.precision() > 20) {
      throw new IllegalArgumentException("price must be from 0 to " + MAX_CENTS / 100);
    }
    try {
      return new Price(
          amount.setScale(2, RoundingMode.UNNECESSARY).movePointRight(2).longValueExact());
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(TOO_PRECISE + amount, e);
    }
  }

  /** Parses a decimal number such as {@code "15.99"}, with the rules of {@link #of(BigDecimal)}. */
  public static Price of(String amount) {
    try {
      return of(new BigDecimal(amount));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("a price must be like 12.50, not '" + amount + "'", e);
    }
  }

  @JsonValue
  public BigDecimal amount() {
    return BigDecimal.valueOf(cents, 2);
  }

  @Override
  public String toString() {
    return amount().toPlainString();
  }
}
