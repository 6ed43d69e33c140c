package toystore.config;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from taking a user's text in a CSV file for a formula. */
public final class SpreadsheetText {
  /**
   * The start of a text, and where a spreadsheet that splits at semicolons would begin a cell.
   * Apostrophes count too, so that {@link #unescape} gives back every text.
   */
  private static final String BEFORE_FORMULA =
      "(?:^(?='*[-=+@\t\r\n])|(?<=[;\t\r\n])(?=['\"\\s]*[-=+@]))";

  private static final Pattern UNMARKED = Pattern.compile(BEFORE_FORMULA);
  private static final Pattern MARKED = Pattern.compile(BEFORE_FORMULA + "'");

  private SpreadsheetText() {}

  public static String escape(String text) {
    return UNMARKED.matcher(text).replaceAll("'");
  }

  public static String unescape(String cell) {
    return MARKED.matcher(cell).replaceAll("");
  }
}
