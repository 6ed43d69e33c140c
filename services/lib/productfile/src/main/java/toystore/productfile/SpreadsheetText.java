package toystore.productfile;

import java.util.regex.Pattern;

/**
 * Escapes users' texts in a CSV file, so that a spreadsheet does not run them as formulas (CSV
 * injection). The escape is an apostrophe at each position at which a formula could begin.
 */
public final class SpreadsheetText {
  /**
   * Matches a position at which a formula could begin: at the start of the text, or after a
   * semicolon, tab or line break, where a spreadsheet might begin a new cell. If the text has its
   * own apostrophes before the formula, the position matches too and gets one more apostrophe. So
   * {@link #unescape} can always remove exactly one, and restores the original text.
   */
  private static final String BEFORE_FORMULA =
      "(?:^(?='*[-=+@\t\r\n])|(?<=[;\t\r\n])(?=['\"\\s]*[-=+@]))";

  /**
   * Matches a position after a comma at which a formula could begin, if a spreadsheet splits the
   * text at commas.
   */
  private static final String AFTER_COMMA = "(?<=,)(?=['\"\\s]*[-=+@])";

  private static final String ANYWHERE = "(?:" + BEFORE_FORMULA + "|" + AFTER_COMMA + ")";

  private static final Pattern AMONG_SEMICOLONS = Pattern.compile(ANYWHERE);

  /**
   * The positions to escape in a comma-separated file. In such a file, a cell that contains a comma
   * is in quotation marks, so a spreadsheet does not split it, and a formula after the comma is
   * harmless. But {@link #unescape} removes an apostrophe between a comma and a formula in every
   * file. So if the text has its own apostrophe there, this pattern adds a second one to protect
   * it.
   */
  private static final Pattern AMONG_COMMAS =
      Pattern.compile(BEFORE_FORMULA + "|" + AFTER_COMMA + "(?=')");

  private static final Pattern MARKED = Pattern.compile(ANYWHERE + "'");

  private SpreadsheetText() {}

  public static String escape(String text, CsvForm form) {
    if (isPlain(text)) {
      return text;
    }
    return (form == CsvForm.COMMAS ? AMONG_COMMAS : AMONG_SEMICOLONS).matcher(text).replaceAll("'");
  }

  /**
   * Returns true if the text certainly needs no escape. This is a fast path: it covers most texts,
   * and the regular expressions are much slower.
   */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if ((i == 0 ? "'-=+@,;\t\r\n" : ",;\t\r\n").indexOf(text.charAt(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Removes the apostrophes that {@link #escape} has added. It handles both forms of CSV alike,
   * because a spreadsheet may have saved the file with another separator than it was exported with.
   */
  public static String unescape(String cell) {
    return MARKED.matcher(cell).replaceAll("");
  }
}
