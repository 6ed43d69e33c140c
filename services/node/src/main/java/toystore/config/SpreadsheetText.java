package toystore.config;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from taking a user's text in a CSV file for a formula. */
public final class SpreadsheetText {
  /** Leading apostrophes count too, so that {@link #unescape} gives back every text. */
  private static final Pattern FORMULA = Pattern.compile("'*[-=+@\t\r\n]");

  private SpreadsheetText() {}

  public static String escape(String text) {
    return FORMULA.matcher(text).lookingAt() ? "'" + text : text;
  }

  public static String unescape(String cell) {
    return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
  }
}
