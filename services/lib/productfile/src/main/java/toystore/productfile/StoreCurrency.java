package toystore.productfile;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The currency of a store. This class checks that the amounts in files and commands are valid in
 * this currency.
 */
public final class StoreCurrency {
  /** The value for a store that has no currency set. It accepts any amount. */
  public static final StoreCurrency NONE = new StoreCurrency(() -> "");

  /**
   * Matches a currency symbol, optionally after the first letters of the currency's code, as in
   * US$.
   */
  private static final Pattern SYMBOL = Pattern.compile("([A-Z]{0,2})(\\p{Sc})");

  /**
   * Maps a currency sign to a regular expression for the English names of the currencies that use
   * this sign. Most signs need no entry, because their Unicode name, such as EURO SIGN, contains
   * the name of the currency. The names are English because the JDK of the container image has no
   * data for other languages.
   */
  private static final Map<String, String> WORDS =
      Map.of(
          "$", "dollar|peso",
          "¥", "yen|yuan",
          "￥", "yen|yuan",
          "円", "yen",
          "元", "yuan|taiwan",
          "kr", "kr[oó]n[ae]",
          "Fr", "franc",
          "zł", "zloty",
          "Kč", "koruna",
          "Ft", "forint");

  private final Supplier<String> code;

  /**
   * Creates a currency whose code is looked up only when it is needed.
   *
   * @param code supplies the ISO 4217 code, or an empty text if the store has no currency. It is
   *     not called for a whole number without a currency sign, which is valid in every store
   */
  public StoreCurrency(Supplier<String> code) {
    this.code = code;
  }

  boolean isSet() {
    return !code.get().isEmpty();
  }

  /** Returns whether the currency has only whole amounts, like the yen. */
  boolean isWhole() {
    return isSet() && Currency.getInstance(code.get()).getDefaultFractionDigits() == 0;
  }

  /**
   * Refuses a sign or a code that cannot mean this currency.
   *
   * @param text what the user has written
   */
  void requireOwn(String sign, String text) {
    if (isSet() && !means(sign, Currency.getInstance(code.get()))) {
      throw new IllegalArgumentException(
          "'%s' is not in the store's currency %s, and the store converts nothing"
              .formatted(text, code.get()));
    }
  }

  /** Refuses an amount with a fraction if the currency has only whole amounts. */
  void requirePayable(BigDecimal amount, String text) {
    if (amount.stripTrailingZeros().scale() > 0 && isWhole()) {
      throw new IllegalArgumentException(
          "'%s' has a fraction, but the store's currency %s has only whole amounts"
              .formatted(text, code.get()));
    }
  }

  private static boolean means(String sign, Currency currency) {
    if (sign.equals(currency.getCurrencyCode()) || sign.equals(currency.getSymbol(Locale.US))) {
      return true;
    }
    String words = WORDS.get(sign.replace(".", ""));
    Matcher symbol = SYMBOL.matcher(sign);
    if (symbol.matches() && currency.getCurrencyCode().startsWith(symbol.group(1))) {
      // Take the currency's name from the Unicode name of the sign, such as LIRA from TURKISH LIRA
      // SIGN.
      String name = Character.getName(symbol.group(2).codePointAt(0));
      words = WORDS.getOrDefault(symbol.group(2), name.replace(" SIGN", "").replaceAll(".* ", ""));
    }
    return words != null && currency.getDisplayName(Locale.US).matches("(?i).*(" + words + ").*");
  }
}
