package toystore.productfile;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The currency of a store, which the amounts in files and commands must obey. */
public final class StoreCurrency {
  /** A store without a currency takes any amount. */
  public static final StoreCurrency NONE = new StoreCurrency(() -> "");

  /** A symbol can have the first letters of its code before it, as in US$. */
  private static final Pattern SYMBOL = Pattern.compile("([A-Z]{0,2})(\\p{Sc})");

  /**
   * The words in the English names of the currencies that a sign stands for, where Unicode's name
   * of the sign does not tell them. The JDK of the container image knows no other languages.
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
   * @param code that of ISO 4217, or an empty text. A whole number without a currency sign fits
   *     every store, so the code is asked only for other amounts
   */
  public StoreCurrency(Supplier<String> code) {
    this.code = code;
  }

  boolean isSet() {
    return !code.get().isEmpty();
  }

  /** Whether the currency has no smaller unit, as the yen. */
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

  /** Refuses an amount that nobody can pay. */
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
      // Unicode has names such as TURKISH LIRA SIGN.
      String name = Character.getName(symbol.group(2).codePointAt(0));
      words = WORDS.getOrDefault(symbol.group(2), name.replace(" SIGN", "").replaceAll(".* ", ""));
    }
    return words != null && currency.getDisplayName(Locale.US).matches("(?i).*(" + words + ").*");
  }
}
