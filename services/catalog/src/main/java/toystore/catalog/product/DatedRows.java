package toystore.catalog.product;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.node.http.EveningFilter;
import toystore.protocol.api.PoolUse;

/**
 * Selects and sorts pools and products by the start times of their evenings, so that a web page can
 * show a range of dates without loading a whole season.
 */
public final class DatedRows {
  private static final Comparator<ProductRow> EARLIEST_FIRST =
      Comparator.<ProductRow>comparingLong(row -> requireNonNull(startOf(row)))
          .thenComparingInt(ProductRow::listingPosition);

  private static final DateTimeFormatter BEGINNING =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy, HH:mm", Locale.UK);

  private final EveningFilter dates;
  private final List<ProductRow> evenings;

  /**
   * Maps the name of each selected evening, and the name of each of its shares, to the evening's
   * start time in milliseconds since 1970.
   */
  private final Map<String, Long> starts = new HashMap<>();

  public DatedRows(EveningFilter dates, RowFilter.Rows pools) {
    this.dates = dates;
    List<ProductRow> all = pools.after(-1, Integer.MAX_VALUE);
    evenings =
        all.stream()
            .filter(pool -> startOf(pool) != null && dates.includes(requireNonNull(startOf(pool))))
            .toList();
    evenings.forEach(evening -> starts.put(evening.name(), requireNonNull(startOf(evening))));
    for (ProductRow pool : all) {
      String evening = pool.saleSetup().described().partOf();
      Long start = evening == null ? null : starts.get(evening);
      if (start != null) {
        starts.put(pool.name(), start);
      }
    }
  }

  private static @Nullable Long startOf(ProductRow pool) {
    return pool.saleSetup().described().startsAtMs();
  }

  /**
   * Returns the start times by pool name, formatted as the web pages show them, such as "Thu 24 Dec
   * 2026, 19:30".
   */
  Map<String, String> beginnings(ZoneId zone) {
    Map<String, String> texts = new HashMap<>();
    starts.forEach(
        (name, ms) -> texts.put(name, BEGINNING.format(Instant.ofEpochMilli(ms).atZone(zone))));
    return texts;
  }

  boolean selects(ProductRow row) {
    boolean belongs =
        starts.containsKey(row.name())
            || row.saleSetup().uses().stream().anyMatch(use -> starts.containsKey(use.name()));
    return belongs != Boolean.FALSE.equals(dates.dated());
  }

  boolean sortsByTime() {
    return dates.hasTimes();
  }

  /**
   * Returns a page of the selected evenings, sorted by start time. The earliest evening comes first
   * if the date filter has a lower bound; otherwise the latest comes first.
   *
   * @param after the last evening of the previous page, or null for the first page
   */
  List<ProductRow> evenings(RowFilter filter, @Nullable ProductRow after, int limit) {
    if (after != null && startOf(after) == null) {
      throw ApiException.badRequest("after must name an evening; begin again without it");
    }
    Comparator<ProductRow> order =
        dates.fromMs() == null ? EARLIEST_FIRST.reversed() : EARLIEST_FIRST;
    return evenings.stream()
        .filter(filter)
        .filter(evening -> after == null || order.compare(evening, after) > 0)
        .sorted(order)
        .limit(limit)
        .toList();
  }

  /**
   * Returns a page of the given products, sorted by the start times of their evenings.
   *
   * @param after the listing position of the last product of the previous page, or -1 for the first
   *     page
   */
  List<ProductRow> tickets(List<ProductRow> selected, int after, int limit) {
    List<ProductRow> sorted =
        selected.stream().sorted(Comparator.comparingLong(this::rankOf)).toList();
    int last = sorted.stream().map(ProductRow::listingPosition).toList().indexOf(after);
    if (after >= 0 && last < 0) {
      throw ApiException.badRequest(
          "after must name a product of this list; begin again without it");
    }
    return sorted.stream().skip(last + 1L).limit(limit).toList();
  }

  /**
   * Returns the sort key of a product. A product with several evenings, such as a festival pass, is
   * sorted by the selected evening that comes first in the sort order.
   */
  private long rankOf(ProductRow product) {
    long rank = Long.MAX_VALUE;
    for (PoolUse use : product.saleSetup().uses()) {
      Long start = starts.get(use.name());
      if (start != null) {
        rank = Math.min(rank, dates.fromMs() == null ? -start : start);
      }
    }
    return rank;
  }
}
