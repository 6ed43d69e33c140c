package toystore.sales.frontend.report;

import static java.util.Objects.requireNonNullElseGet;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.OrderReader;
import toystore.internal.call.Call;
import toystore.internal.http.ApiException;
import toystore.internal.message.RevenuePage;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.Cost;
import toystore.protocol.api.SalesQuery;
import toystore.sales.message.SalesCalls;

/**
 * Builds reports by adding up pages from the order replicas, and caches the most recently used
 * reports. A repeated request therefore reads only the changes since the previous request. If a
 * request times out, the client's retry continues after the last page that was added.
 */
public final class RevenueReports {
  /**
   * The maximum number of rows in one report. A report has one row for each product, or for each
   * product and day. The limit is twice the maximum number of products in a store, so a report by
   * product and a report for a single day always fit.
   */
  static final int MAX_ROWS = 200_000;

  static final int MAX_KEPT = 16;

  /** The maximum number of rows in all cached reports together. Each row takes about 200 bytes. */
  private static final int MAX_KEPT_ROWS = 300_000;

  /** A cached report, which may still be incomplete. Its monitor guards the totals. */
  private static final class CachedReport {
    final RevenueTotals totals;
    volatile int rows;
    volatile boolean wasComplete;

    CachedReport(SalesQuery.By by) {
      totals = new RevenueTotals(by, MAX_ROWS);
    }
  }

  private final Call<SalesCalls.ReportPage, RevenuePage> pages;
  private final OrderReader replicas;
  private final Duration timeout;

  /**
   * Lets only one request at a time build a report that is not complete yet. Requests that only
   * update a complete report use {@code updates} instead, so they never wait for another report's
   * scan of all orders.
   */
  private final Bulkhead firstPasses = new Bulkhead(1, "reports");

  private final Bulkhead updates = new Bulkhead(1, "reports");

  /**
   * The cached reports, least recently used first. Guarded by this. The references are soft, so
   * that the JVM can reclaim the memory during a rush of buyers.
   */
  private final SequencedMap<SalesQuery, SoftReference<CachedReport>> kept = new LinkedHashMap<>();

  /**
   * Creates an empty cache of reports.
   *
   * @param pages the call that fetches one page of a report from an order replica
   */
  public RevenueReports(
      Call<SalesCalls.ReportPage, RevenuePage> pages, OrderReader replicas, Duration timeout) {

    this.pages = pages;
    this.replicas = replicas;

    this.timeout = timeout;
  }

  /**
   * Updates a report so that it includes every change made before this call began, and returns the
   * result of {@code use}.
   *
   * @param use reads the totals; no other thread changes them meanwhile
   */
  <T> T read(SalesQuery query, Function<RevenueTotals, T> use) throws Exception {
    Deadline deadline = Deadline.in(timeout);
    return (wasComplete(query) ? updates : firstPasses)
        .run(
            new Cost(query, ByteBudget.BYTES),
            deadline,
            () -> {
              CachedReport report = findOrBegin(query);
              synchronized (report) {
                catchUp(query, report, deadline);
                return use.apply(report.totals);
              }
            });
  }

  private void catchUp(SalesQuery query, CachedReport report, Deadline deadline) throws Exception {
    RevenuePage page = fetch(query, report.totals.cursor(), deadline);
    while (!page.last()) {
      // The replica reads the next page while this thread adds the present one.
      String cursor = page.place();
      Future<RevenuePage> ahead = begin(() -> fetch(query, cursor, deadline));
      add(query, report, page);
      try {
        page = resultOf(ahead);
      } catch (ApiException e) {
        throw deadline.passed()
            ? new ApiException(
                503, "the report is not ready yet; a repetition at this front end continues it", e)
            : e;
      }
    }
    add(query, report, page);
  }

  private static Future<RevenuePage> begin(Callable<RevenuePage> read) {
    FutureTask<RevenuePage> task = new FutureTask<>(read);
    Thread.startVirtualThread(task);
    return task;
  }

  private static RevenuePage resultOf(Future<RevenuePage> read) throws Exception {
    try {
      return read.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private void add(SalesQuery query, CachedReport report, RevenuePage page) {
    report.totals.add(page);
    report.rows = report.totals.size();
    report.wasComplete = page.last() || (report.wasComplete && !page.begins());
    keep(query, report);
  }

  private RevenuePage fetch(SalesQuery query, @Nullable String cursor, Deadline deadline)
      throws IOException, InterruptedException {
    RevenuePage page =
        replicas.readFromFollower(pages.with(SalesCalls.ReportPage.of(query, cursor)), deadline);
    String first = page.firstDay();
    if (first != null) {
      throw ApiException.withField(410, RevenuePage.ARCHIVED + first, "first_day", first);
    }
    return page;
  }

  private synchronized boolean wasComplete(SalesQuery query) {
    CachedReport report = find(query);
    return report != null && report.wasComplete;
  }

  private synchronized CachedReport findOrBegin(SalesQuery query) {
    return requireNonNullElseGet(find(query), () -> new CachedReport(query.by()));
  }

  private @Nullable CachedReport find(SalesQuery query) {
    SoftReference<CachedReport> reference = kept.get(query);
    return reference == null ? null : reference.get();
  }

  private synchronized void keep(SalesQuery query, CachedReport report) {
    kept.putLast(query, new SoftReference<>(report));
    while (kept.size() > MAX_KEPT || keptRows() > MAX_KEPT_ROWS) {
      kept.pollFirstEntry();
    }
  }

  private int keptRows() {
    return kept.values().stream()
        .map(SoftReference::get)
        .mapToInt(report -> report == null ? 0 : report.rows)
        .sum();
  }
}
