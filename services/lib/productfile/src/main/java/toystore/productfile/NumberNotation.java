package toystore.productfile;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers as people write them: with a decimal point or comma, with thousands separators, and
 * prices with a currency. Most numbers are unambiguous. An ambiguous number, such as {@code 1.200},
 * is read in the notation that the other numbers of the file use. So the caller first passes all
 * numbers of the file to {@link #learn}.
 */
public final class NumberNotation {
  static final String PRICE = "price";

  /**
   * The maximum number of characters of a number. A limit is needed because {@link BigDecimal}
   * takes minutes to parse a million digits.
   */
  private static final int MAX_LENGTH = 100;

  /**
   * Matches a currency sign or code. The cent sign is deliberately excluded: this class strips the
   * sign from a price, and would then read 50 cents as 50 dollars.
   */
  private static final String CURRENCY =
      "([A-Z]{0,2}[\\p{Sc}&&[^¢￠]]|[A-Z]{3}|(?:kr|Fr)\\.?|zł|Kč|Ft|円|元)";

  private static final Pattern SIGN = Pattern.compile(CURRENCY);

  private static final Pattern MONEY =
      Pattern.compile("(?s)" + CURRENCY + "\\h*(.*)|(.*?)\\h*" + CURRENCY);

  /**
   * Matches a simple number, such as 12 or 15.99. Nearly all cells match, and so skip the slower
   * patterns.
   */
  private static final Pattern PLAIN = Pattern.compile("[0-9]{0,12}(\\.[0-9]{1,2})?");

  private static final Pattern THREE_PLACES = Pattern.compile("[^.,]*[.,][0-9]{3}");

  private enum Mark {
    POINT('.', ','),
    COMMA(',', '.');

    private final char decimal;
    private final Pattern number;

    Mark(char decimal, char thousands) {
      this.decimal = decimal;
      this.number =
          Pattern.compile(
              "[-+]?(?:(?!0)\\d{1,3}([T\\h'’])\\d{3}(?:\\1\\d{3})*(?:[D]\\d*)?|(?:\\d+[D]?\\d*|[D]\\d+)(?:[eE][-+]?\\d{1,9})?)"
                  .replace('T', thousands)
                  .replace('D', decimal),
              Pattern.UNICODE_CHARACTER_CLASS);
    }

    boolean fits(String text) {
      return text.length() <= MAX_LENGTH && number.matcher(text).matches();
    }

    BigDecimal value(String text) {
      return new BigDecimal(
          text.replaceAll("[[.,\\h'’]&&[^" + decimal + "]]", "").replace(decimal, '.'));
    }
  }

  private final StoreCurrency store;

  /** The decimal marks that the unambiguous numbers of the file use. */
  private final Set<Mark> marks = EnumSet.noneOf(Mark.class);

  /** The columns in which some number has neither point nor comma. */
  private final Set<String> withoutMark = new HashSet<>();

  /** The columns in which some number surely has three decimal places, such as 2400.000. */
  private final Set<String> withThreePlaces = new HashSet<>();

  /** The currency sign or code of the first price that has one, or null. */
  private @Nullable String currency;

  NumberNotation(StoreCurrency store) {
    this.store = store;
  }

  /**
   * Reads a single amount of money.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static BigDecimal amount(String text, StoreCurrency store) {
    return new NumberNotation(store).read(PRICE, text);
  }

  /** Refuses a text that names another currency than the store's, such as {@code Price (USD)}. */
  void requireOwnCurrency(String text) {
    for (String word : text.split("[^\\p{L}\\p{Sc}]+", -1)) {
      if (Cell.isSign(word)) {
        store.requireOwn(word, text);
      }
    }
  }

  void learn(String column, String cell) {
    boolean isPlain = PLAIN.matcher(cell).matches();
    String text = isPlain ? cell : Cell.of(column, cell).number();
    if (isPlain ? hasMark(text) : Mark.POINT.fits(text) != Mark.COMMA.fits(text)) {
      marks.add(isPlain || Mark.POINT.fits(text) ? Mark.POINT : Mark.COMMA);
      if (!isPlain && THREE_PLACES.matcher(text).matches()) {
        withThreePlaces.add(column);
      }
    } else if (!text.isEmpty() && !hasMark(text)) {
      withoutMark.add(column);
    }
  }

  /**
   * Reads a price, or a number of another column.
   *
   * @throws IllegalArgumentException if the cell is not a number, is ambiguous, or is a price that
   *     is not valid in the store's currency
   */
  BigDecimal read(String column, String cell) {
    BigDecimal number = number(column, cell);
    if (column.equals(PRICE)) {
      store.requirePayable(number, cell);
    }
    return number;
  }

  private BigDecimal number(String column, String cell) {
    if (!cell.isEmpty() && PLAIN.matcher(cell).matches()) {
      return new BigDecimal(cell);
    }
    if (cell.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a " + column + " can have at most " + MAX_LENGTH + " characters");
    }
    Cell parts = Cell.of(column, cell);
    String text = parts.number();
    if (!Mark.POINT.fits(text) && !Mark.COMMA.fits(text)) {
      throw notA(column, cell);
    }
    String sign = parts.currency();
    if (sign != null) {
      store.requireOwn(sign, cell);
      if (currency == null) {
        currency = sign;
      } else if (!currency.equals(sign) && !store.isSet()) {
        throw new IllegalArgumentException(
            "'%s' is in %s, but an earlier price is in %s; a store has one currency"
                .formatted(cell, sign, currency));
      }
    }
    return Mark.POINT.fits(text) && Mark.COMMA.fits(text) && hasMark(text)
        ? decide(column, text, sign != null)
        : (Mark.POINT.fits(text) ? Mark.POINT : Mark.COMMA).value(text);
  }

  /**
   * Reads an ambiguous number, which has exactly three digits after its only point or comma. That
   * character can be a decimal mark or a thousands separator.
   */
  private BigDecimal decide(String column, String text, boolean hasSign) {
    Mark own = text.contains(".") ? Mark.POINT : Mark.COMMA;
    Mark other = own == Mark.POINT ? Mark.COMMA : Mark.POINT;
    // Read the point or comma as a thousands separator in two cases. Either the file's other
    // numbers use the other character as their decimal mark. Or no other number has a decimal mark,
    // and this is a price with the sign of a currency without decimal places, such as ¥1,200.
    if (marks.equals(Set.of(other)) || (marks.isEmpty() && hasSign && store.isWhole())) {
      return other.value(text);
    }
    // If the file's other numbers use the same character as their decimal mark, read it as a
    // decimal mark here too, provided that this is a price. In another column, such as the
    // quantity, a person may still have typed 1.000 for a thousand units. So there it is read as a
    // decimal mark only if a program seems to have written the whole column with three decimal
    // places.
    boolean isUniform = withThreePlaces.contains(column) && !withoutMark.contains(column);
    boolean isPrice = column.equals(PRICE);
    if (marks.size() == 1 && (isPrice || isUniform)) {
      return own.value(text);
    }
    throw new IllegalArgumentException(
        "'%s' can mean %s or %s, and no other number shows which; write it in one of these ways"
            .formatted(
                text, other.value(text), own.value(text).stripTrailingZeros().toPlainString()));
  }

  private static boolean hasMark(String text) {
    return text.contains(".") || text.contains(",");
  }

  static IllegalArgumentException notA(String column, String cell) {
    return new IllegalArgumentException(
        "'%s' is not a %s; a %2$s %s"
            .formatted(
                cell, column, column.equals(PRICE) ? "looks like 15.99" : "is a whole number"));
  }

  private record Cell(String number, @Nullable String currency) {
    static Cell of(String column, String cell) {
      if (cell.length() > MAX_LENGTH) {
        return new Cell("", null);
      }
      String text = cell.replace('\u00a0', ' ').strip();
      Matcher money = MONEY.matcher(text);
      if (column.equals(PRICE) && money.matches()) {
        boolean isBefore = money.group(1) != null;
        String sign = money.group(isBefore ? 1 : 4);
        if (isSign(sign)) {
          return new Cell(money.group(isBefore ? 2 : 3), sign);
        }
      }
      return new Cell(text, null);
    }

    static boolean isSign(String text) {
      return SIGN.matcher(text).matches() && (!text.matches("[A-Z]{3}") || isCurrencyCode(text));
    }

    private static boolean isCurrencyCode(String code) {
      try {
        var _ = Currency.getInstance(code);
        return true;
      } catch (IllegalArgumentException _) {
        return false;
      }
    }
  }
}
