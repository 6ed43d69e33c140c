package toystore.sales.frontend.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.message.RevenuePage;
import toystore.protocol.api.SalesQuery;

/** The rows of one report, added up from the pages that have been read so far. Not thread-safe. */
final class RevenueTotals {

  private final SalesQuery.By by;
  private final int maxRows;

  /**
   * The rows by epoch day, and then by name. A report by product is not split into days, and keeps
   * all its rows under day 0.
   */
  private final NavigableMap<Long, Map<String, RevenueSum>> byDay = new TreeMap<>();

  /** The total over all products for each epoch day. Only a report by product fills this map. */
  private final NavigableMap<Long, RevenueSum> days = new TreeMap<>();

  /**
   * The same rows as in {@code byDay}. The list stays nearly sorted between requests, so that
   * sorting it again is cheap.
   */
  private final List<RevenueSum> rows = new ArrayList<>();

  /**
   * The first epoch day that the report leaves out, or {@code Long.MAX_VALUE} if it leaves out
   * none. If the report would exceed {@code maxRows}, it drops the rows of this day and of all
   * later days.
   */
  private long droppedFrom = Long.MAX_VALUE;

  private @Nullable String cursor;

  RevenueTotals(SalesQuery.By by, int maxRows) {
    this.by = by;
    this.maxRows = maxRows;
  }

  /** Returns the cursor at which the next page begins, or null if no page has been added yet. */
  @Nullable String cursor() {
    return cursor;
  }

  int size() {
    return rows.size() + days.size();
  }

  void add(RevenuePage page) {
    if (page.begins()) {
      byDay.clear();
      rows.clear();
      days.clear();
      droppedFrom = Long.MAX_VALUE;
    }
    for (RevenuePage.Line line : page.lines()) {
      long day = by == SalesQuery.By.DAY ? line.period() : 0;
      if (day < droppedFrom) {
        byDay
            .computeIfAbsent(day, _ -> new HashMap<>())
            .computeIfAbsent(line.name(), name -> newRow(day, name))
            .add(line);
      }
      if (by == SalesQuery.By.PRODUCT) {
        days.computeIfAbsent(line.period(), _ -> new RevenueSum(line.period(), "")).add(line);
      }
    }
    if (rows.size() > maxRows) {
      for (int left = rows.size(); left > maxRows; ) {
        droppedFrom = byDay.lastKey();
        left -= byDay.pollLastEntry().getValue().size();
      }
      rows.removeIf(row -> row.day() >= droppedFrom);
    }
    cursor = page.place();
  }

  private RevenueSum newRow(long day, String name) {
    rows.add(new RevenueSum(day, name));
    return rows.getLast();
  }

  /**
   * Returns a copy of the rows, sorted by day and name.
   *
   * @param names the products whose rows are wanted, or an empty set for all rows
   * @throws ApiException with status 400 if the report has too many rows
   */
  List<RevenueSum> sortedRows(Set<String> names) {
    if (droppedFrom != Long.MAX_VALUE) {
      String last = LocalDate.ofEpochDay(droppedFrom - 1).toString();
      throw ApiException.withField(
          400,
          "this report would have more than "
              + maxRows
              + " rows; ask for the days up to "
              + last
              + " and then for the later ones, or for a report by product",
          "last_day",
          last);
    }
    if (!names.isEmpty()) {
      return byDay.values().stream()
          .flatMap(day -> names.stream().map(day::get))
          .filter(Objects::nonNull)
          .map(RevenueSum::copy)
          .sorted()
          .toList();
    }
    Collections.sort(rows);
    return rows.stream().map(RevenueSum::copy).toList();
  }

  /** Returns a copy of the total of each day. */
  List<RevenueSum> days() {
    return days.values().stream().map(RevenueSum::copy).toList();
  }
}
