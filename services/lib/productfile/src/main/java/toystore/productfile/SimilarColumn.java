package toystore.productfile;

import java.util.List;
import java.util.Locale;
import toystore.internal.text.Spelling;

/**
 * A column that the import does not read, but whose title is a misspelling or a synonym of a column
 * that restricts a sale. If the import silently ignored it, the store could open a sale at once,
 * sell more than a pool has, or offer a product that is only a draft.
 *
 * @param title the title of the column in the file
 * @param meant the known column that the title resembles
 */
record SimilarColumn(String title, String meant) {
  private static final String OFFERS =
      "(is)?(availab(le|ility)|(on|for)sale|sell(able)?|instock|offered|publish(ed)?|public"
          + "|visible|active|enabled|live)";
  private static final String HIDES =
      "(is)?(hidden|hide|draft|unlisted|archived|disabled|private|retired|discontinued|soldout"
          + "|outofstock|(un|in|not)%s)".formatted(OFFERS);
  private static final String SALE = "((ticket)?sales?)?";
  private static final String WHEN = "(at|on|date|time)?";

  /**
   * Returns whether a title is a synonym or a misspelling of a known column. A short column name
   * allows a smaller edit distance. Otherwise the title "user" would match the column "uses".
   */
  static boolean resembles(String title, String column) {
    String otherTitles =
        switch (column) {
          case "opens_at" ->
              "(sales?)?(opens?|opening|starts?|release)" + WHEN + "|" + OFFERS + "from";
          case "closes_at" ->
              SALE + "(closes?|closing|ends?)(of)?" + SALE + WHEN + "|" + OFFERS + "until";
          case "uses" -> "u[se]{2,4}|(uses?)?pools?";
          case "pace" -> "p[ace]{3}s?";
          case "limit" -> "(purchase|customer)limit|(limit|max)per.+";
          case "listed" -> OFFERS + "|" + HIDES + "|status|visibility.*";
          default -> column;
        };
    int edits = Math.min(2, (column.length() - 2) / 3);
    return word(title).matches(otherTitles)
        || Spelling.nearest(word(title), List.of(word(column)), edits) != null;
  }

  private static String word(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
  }

  /**
   * Throws an {@link IllegalArgumentException} unless the cell is empty or has a value that
   * restricts nothing, such as "yes" in a column "Published".
   */
  void requireHarmless(String cell) {
    boolean offers = meant.equals("listed") && !word(title).matches(HIDES);
    String harmless = offers ? "|y|yes|true|[1-9]\\d*|" + OFFERS : "|no?|none|false|0";
    if (!cell.toLowerCase(Locale.ROOT).replaceAll("[ _]", "").matches(harmless)) {
      String orElse = meant.equals("listed") ? "remove the rows not for sale" : "rename it";
      throw new IllegalArgumentException(
          "the column %s is not read, but looks like %s; pass over it with --columns %s=, or %s"
              .formatted(title, meant, meant, orElse));
    }
  }
}
