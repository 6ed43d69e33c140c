package toystore.productfile;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from taking a user's text in a CSV file for a formula. */
public final class SpreadsheetText {
  /**
   * The start of a text, and where a spreadsheet that splits at semicolons would begin a cell.
   * Apostrophes count too, so that {@link #unescape} gives back every text.
   */
  private static final String BEFORE_FORMULA =
      "(?:^(?='*[-=+@\t\r\n])|(?<=[;\t\r\n])(?=['\"\\s]*[-=+@]))";

  /** Where a spreadsheet that splits at commas would begin a cell. */
  private static final String AFTER_COMMA = "(?<=,)(?=['\"\\s]*[-=+@])";

  private static final String ANYWHERE = "(?:" + BEFORE_FORMULA + "|" + AFTER_COMMA + ")";

  private static final Pattern AMONG_SEMICOLONS = Pattern.compile(ANYWHERE);

  /** Quotation marks protect a comma here, so only what looks like a mark needs one. */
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
   * Whether no pattern can match. Most texts are plain, and the patterns take much longer to tell.
   */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if ((i == 0 ? "'-=+@,;\t\r\n" : ",;\t\r\n").indexOf(text.charAt(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Needs no form, because a spreadsheet may have saved the file in the other one. */
  public static String unescape(String cell) {
    return MARKED.matcher(cell).replaceAll("");
  }
}
