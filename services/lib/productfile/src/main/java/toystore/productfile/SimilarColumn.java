package toystore.productfile;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Spelling;

/**
 * An unread column whose title is a misspelling or another word for one that restricts a sale.
 * Passing over it would open a sale at once, sell beyond a pool, or offer a draft.
 *
 * @param meant the column of the store's files
 * @param harmless matches the cells that restrict nothing
 */
record SimilarColumn(String title, String meant, String harmless) {
  private static final String LISTED = "listed";
  private static final String HIDES =
      "(is)?(hidden|hide|draft|unlisted|unpublished|archived|disabled|inactive|private|retired)";
  private static final String WHEN = "(at|on|date|time)?";

  /** Other titles for each column, in lower case and with letters only. */
  private static final Map<String, String> OTHER_TITLES =
      Map.of(
          "opens_at",
          "(sales?)?(opens?|opening|starts?|release)" + WHEN + "|(available|onsale)from",
          "closes_at",
          "(sales?)?(closes?|closing|ends?)" + WHEN + "|(available|onsale)until",
          "uses",
          "(uses?)?pools?",
          "limit",
          "(purchase|customer)limit|(limit|max)per.+",
          LISTED,
          HIDES + "|(is)?(published|visible|active|enabled)|status|visibility.*");

  /** Too many words, such as pack and quote, are similar to the columns that only pools have. */
  private static final List<String> FOR_PRODUCTS =
      List.of("opens_at", "closes_at", "uses", "limit", LISTED, "is_pool");

  /** Compares a title with the columns that a file lacks. Null if it is similar to none. */
  static @Nullable SimilarColumn of(String title, List<String> lacking, boolean hasPools) {
    String word = title.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
    List<String> candidates =
        lacking.stream().filter(column -> hasPools || FOR_PRODUCTS.contains(column)).toList();
    String meant =
        candidates.stream()
            .filter(column -> word.matches(OTHER_TITLES.getOrDefault(column, "-")))
            .findFirst()
            .orElseGet(() -> Spelling.nearest(title.replace(' ', '_'), candidates));
    String harmless =
        LISTED.equals(meant) && !word.matches(HIDES)
            ? "(?i)|y|yes|true|1|active|publish(ed)?|visible"
            : "(?i)|no?|none|false|0";
    return meant == null || ProductCsv.COLUMNS.contains(title)
        ? null
        : new SimilarColumn(title, meant, harmless);
  }

  void requireHarmless(String cell) {
    if (!cell.matches(harmless)) {
      throw new IllegalArgumentException(
          "the column %s is not read, but looks like %s; %s, or pass over the column with --columns %s="
              .formatted(
                  title, meant, meant.equals(LISTED) ? "delete the row" : "rename it", meant));
    }
  }
}
