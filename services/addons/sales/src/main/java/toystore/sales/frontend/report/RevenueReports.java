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
 * Adds up reports, and keeps the latest ones. A repeated request then reads only what has happened
 * since, and one that has run out of time continues where it was.
 */
public final class RevenueReports {
  /** Twice the products of a store, so a report by product and that of one day always fit. */
  static final int MAX_ROWS = 200_000;

  static final int MAX_KEPT = 16;

  /** The rows of all kept reports. Each takes about 200 bytes. */
  private static final int MAX_KEPT_ROWS = 300_000;

  /** A report that a request has begun. Its monitor guards the totals. */
  private static final class Kept {
    final RevenueTotals totals;
    volatile int rows;
    volatile boolean wasComplete;

    Kept(SalesQuery.By by) {
      totals = new RevenueTotals(by, MAX_ROWS);
    }
  }

  private final Call<SalesCalls.ReportPage, RevenuePage> pages;
  private final OrderReader replicas;
  private final Duration timeout;

  /** New reports take turns. So do the others, which therefore wait for no whole pass. */
  private final Bulkhead firstPasses = new Bulkhead(1, "reports");

  private final Bulkhead updates = new Bulkhead(1, "reports");

  /** Guarded by this, least recently used first. A rush of buyers may take the memory. */
  private final SequencedMap<SalesQuery, SoftReference<Kept>> kept = new LinkedHashMap<>();

  /**
   * @param pages the call with which the replicas return the pages
   */
  public RevenueReports(
      Call<SalesCalls.ReportPage, RevenuePage> pages, OrderReader replicas, Duration timeout) {

    this.pages = pages;
    this.replicas = replicas;

    this.timeout = timeout;
  }

  /**
   * Brings a report up to a moment after this call began.
   *
   * @param use gets the totals, while no other thread changes them
   */
  <T> T read(SalesQuery query, Function<RevenueTotals, T> use) throws Exception {
    Deadline deadline = Deadline.in(timeout);
    return (wasComplete(query) ? updates : firstPasses)
        .run(
            new Cost(query, ByteBudget.BYTES),
            deadline,
            () -> {
              Kept report = findOrBegin(query);
              synchronized (report) {
                catchUp(query, report, deadline);
                return use.apply(report.totals);
              }
            });
  }

  private void catchUp(SalesQuery query, Kept report, Deadline deadline) throws Exception {
    RevenuePage page = fetch(query, report.totals.place(), deadline);
    while (!page.last()) {
      // The replica reads the next page while this thread adds the present one.
      String place = page.place();
      Future<RevenuePage> ahead = begin(() -> fetch(query, place, deadline));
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

  private void add(SalesQuery query, Kept report, RevenuePage page) {
    report.totals.add(page);
    report.rows = report.totals.size();
    report.wasComplete = page.last() || (report.wasComplete && !page.begins());
    keep(query, report);
  }

  private RevenuePage fetch(SalesQuery query, @Nullable String place, Deadline deadline)
      throws IOException, InterruptedException {
    RevenuePage page =
        replicas.readFromFollower(pages.with(SalesCalls.ReportPage.of(query, place)), deadline);
    String first = page.firstDay();
    if (first != null) {
      throw ApiException.withField(410, RevenuePage.ARCHIVED + first, "first_day", first);
    }
    return page;
  }

  private synchronized boolean wasComplete(SalesQuery query) {
    Kept report = find(query);
    return report != null && report.wasComplete;
  }

  private synchronized Kept findOrBegin(SalesQuery query) {
    return requireNonNullElseGet(find(query), () -> new Kept(query.by()));
  }

  private @Nullable Kept find(SalesQuery query) {
    SoftReference<Kept> reference = kept.get(query);
    return reference == null ? null : reference.get();
  }

  private synchronized void keep(SalesQuery query, Kept report) {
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
