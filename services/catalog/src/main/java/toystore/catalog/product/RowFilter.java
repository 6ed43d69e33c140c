package toystore.catalog.product;

import static java.util.Objects.requireNonNullElse;

import java.text.Normalizer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CatalogCalls;
import toystore.internal.stored.catalog.Description;
import toystore.internal.text.ProductName;
import toystore.node.http.EveningFilter;
import toystore.protocol.api.PoolUse;

/**
 * Selects the products or pools that a listing request asks for.
 *
 * @param words the search words, normalized by {@link #plain}. Each word must occur in the row's
 *     name, its title, its group (the show), or the start time of one of its evenings
 * @param beginnings the start time of each evening and each share by pool name, formatted as the
 *     web pages show it
 * @param pool the pool that a product must use, or null
 * @param group the show that a row must belong to, or null
 * @param dated the filter by the dates of evenings, or null
 */
public record RowFilter(
    List<String> words,
    Map<String, String> beginnings,
    @Nullable String pool,
    @Nullable String group,
    @Nullable DatedRows dated)
    implements Predicate<ProductRow> {
  public static final RowFilter ALL = new RowFilter(List.of(), Map.of(), null, null, null);

  /**
   * The number of rows that a search reads at once. Each read holds the lock of the catalog's
   * state, so this number limits how long a search blocks other work.
   */
  private static final int ROWS_PER_READ = 1_000;

  private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
  private static final Pattern SIGN = Pattern.compile("[^ -~]");

  /**
   * Matches one search word. A day followed by a month, such as "24 dec", is a single word. The web
   * pages split a search in the same way, in search.js.
   */
  private static final Pattern WORD =
      Pattern.compile(" \\d\\d? (?:jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec)\\b|\\S+");

  /**
   * The replacements for letters and signs that Unicode normalization does not split into a plain
   * letter and an accent. The web pages have the same table in search.js.
   */
  private static final Map<String, String> PLAIN =
      Map.ofEntries(
          Map.entry("ß", "ss"),
          Map.entry("æ", "ae"),
          Map.entry("œ", "oe"),
          Map.entry("þ", "th"),
          Map.entry("ø", "o"),
          Map.entry("ł", "l"),
          Map.entry("đ", "d"),
          Map.entry("ð", "d"),
          Map.entry("ħ", "h"),
          Map.entry("ı", "i"),
          Map.entry("ς", "σ"),
          Map.entry("’", "'"),
          Map.entry("–", "-"));

  public static RowFilter of(CatalogCalls.Listing listing, Rows pools, ZoneId zone) {
    EveningFilter dates =
        EveningFilter.of(listing.dated(), listing.startsFrom(), listing.startsBefore());
    String search = listing.search();
    return of(
        search,
        search == null ? Map.of() : new DatedRows(EveningFilter.NONE, pools).beginnings(zone),
        listing.pool(),
        listing.group(),
        dates.equals(EveningFilter.NONE) ? null : new DatedRows(dates, pools));
  }

  static RowFilter of(
      @Nullable String search,
      Map<String, String> beginnings,
      @Nullable String pool,
      @Nullable String group,
      @Nullable DatedRows dated) {
    return new RowFilter(
        search == null
            ? List.of()
            : WORD.matcher(plain(" " + search)).results().map(MatchResult::group).toList(),
        beginnings,
        pool,
        group,
        dated);
  }

  /** Normalizes a text for searching: folds the letter case and removes accents. */
  private static String plain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > '~') {
        String split = Normalizer.normalize(text, Normalizer.Form.NFKD);
        String bare = ProductName.ignoringCase(ACCENTS.matcher(split).replaceAll(""));
        return SIGN.matcher(bare)
            .replaceAll(sign -> PLAIN.getOrDefault(sign.group(), sign.group()));
      }
    }
    return text.toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean test(ProductRow row) {
    return (pool == null
            || row.saleSetup().uses().stream().map(PoolUse::name).anyMatch(pool::equals))
        && (group == null || group.equals(row.saleSetup().described().group()))
        && (dated == null || dated.selects(row))
        && (words.isEmpty() || words.stream().allMatch(plain(searched(row))::contains));
  }

  private String searched(ProductRow row) {
    Description described = row.saleSetup().described();
    StringJoiner text = new StringJoiner(" ", " ", "");
    text.add(row.name())
        .add(requireNonNullElse(described.title(), ""))
        .add(requireNonNullElse(described.group(), ""))
        .add(beginnings.getOrDefault(row.name(), ""));
    row.saleSetup().uses().forEach(use -> text.add(beginnings.getOrDefault(use.name(), "")));
    return text.toString();
  }

  /** Reads rows in listing order, beginning after a listing position. */
  @FunctionalInterface
  public interface Rows {
    List<ProductRow> after(int position, int limit);
  }

  /**
   * Returns the next page of selected products. The page has fewer than {@code limit} products only
   * if it is the last page.
   *
   * @param after the listing position of the last product of the previous page, or -1 for the first
   *     page
   */
  public List<ProductRow> page(Rows rows, int after, int limit) {
    Predicate<ProductRow> selected = and(row -> !row.pool());
    return dated != null && dated.sortsByTime()
        ? dated.tickets(scan(rows, selected, -1, Integer.MAX_VALUE), after, limit)
        : scan(rows, selected, after, limit);
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private List<ProductRow> scan(Rows rows, Predicate<ProductRow> selected, int after, int limit) {
    if (equals(ALL)) {
      return rows.after(after, limit);
    }
    List<ProductRow> page = new ArrayList<>();
    List<ProductRow> read = rows.after(after, ROWS_PER_READ);
    while (!read.isEmpty()) {
      read.stream().filter(selected).limit(limit - page.size()).forEach(page::add);
      if (page.size() == limit || read.size() < ROWS_PER_READ) {
        break;
      }
      // Virtual threads are not preempted, so a long search must yield. Purchases may be waiting
      // for its carrier thread.
      Thread.yield();
      read = rows.after(read.getLast().listingPosition(), ROWS_PER_READ);
    }
    return page;
  }

  /**
   * Returns the next page of selected pools.
   *
   * @param after the last pool of the previous page, or null for the first page
   */
  public List<ProductRow> pools(Rows pools, @Nullable ProductRow after, int limit) {
    return dated != null && dated.sortsByTime()
        ? dated.evenings(this, after, limit)
        : scan(pools, this, after == null ? -1 : after.listingPosition(), limit);
  }
}
