package toystore.productfile;

import java.util.List;
import java.util.Locale;
import toystore.internal.text.Spelling;

/**
 * An unread column whose title is a misspelling or another word for one that restricts a sale.
 * Passing over it would open a sale at once, sell beyond a pool, or offer a draft.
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

  /** Whether a title means a column. A short name allows fewer edits, or user would mean uses. */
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
