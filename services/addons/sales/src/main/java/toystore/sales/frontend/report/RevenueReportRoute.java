package toystore.sales.frontend.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ReportParameters;
import toystore.node.failure.OverloadedException;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.RequestParameters;
import toystore.node.overload.MemoryBudget;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;

/**
 * Answers {@code GET /reports/sales} and {@code GET /reports/days}.
 *
 * @param zone the store's time zone, which applies unless the request gives another one
 */
public record RevenueReportRoute(RevenueReports reports, String zone) {
  private static final String PRODUCT = "product";
  private static final int MAX_PRODUCTS = 100;

  /**
   * A copy of a report's rows, with its ETag. The rows count against {@code MemoryBudget.SENDING}
   * until they have been sent.
   */
  private record Snapshot(String tag, List<RevenueSum> rows) {
    int bytes() {
      return rows.size() * RevenueSum.BYTES;
    }
  }

  private record DayRow(
      @Nullable String day,
      long sold,
      long cancelled,
      BigDecimal revenue,
      BigDecimal refunded,
      BigDecimal net) {
    static DayRow of(RevenueSum sum) {
      SalesRow row = sum.row(SalesQuery.By.DAY);
      return new DayRow(
          row.day(), row.sold(), row.cancelled(), row.revenue(), row.refunded(), row.net());
    }
  }

  public void sales(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "by", "from", "to", "zone", PRODUCT);
    SalesQuery query = ReportParameters.parse(parameters(request, zone));
    Set<String> products = products(request);
    send(
        request,
        response,
        query,
        totals -> totals.sortedRows(products),
        sum -> sum.row(query.by()));
  }

  /**
   * Answers with the totals of each day. The totals are taken from the cached report that groups
   * the same range of days by product. So one scan of the orders serves both reports.
   */
  public void days(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "from", "to", "zone");
    SalesQuery days = ReportParameters.parse(parameters(request, zone));
    SalesQuery query = new SalesQuery(SalesQuery.By.PRODUCT, days.from(), days.to(), days.zone());
    send(request, response, query, RevenueTotals::days, DayRow::of);
  }

  /**
   * Returns a function that looks up the request's query parameters by name. If the request has no
   * parameter {@code zone}, the function returns the store's time zone for it.
   */
  static Function<String, @Nullable String> parameters(ServerRequest request, String zone) {
    return name -> {
      String given = RequestParameters.text(request, name);
      return given == null && name.equals("zone") ? zone : given;
    };
  }

  private static Set<String> products(ServerRequest request) {
    if (!request.query().contains(PRODUCT)) {
      return Set.of();
    }
    List<String> names = request.query().all(PRODUCT);
    if (names.isEmpty() || names.size() > MAX_PRODUCTS) {
      throw ApiException.badRequest(
          "product must be given with a name, at most " + MAX_PRODUCTS + " times");
    }
    return names.stream().map(InputLimits::checkName).collect(Collectors.toSet());
  }

  private void send(
      ServerRequest request,
      ServerResponse response,
      SalesQuery query,
      Function<RevenueTotals, List<RevenueSum>> rows,
      Function<RevenueSum, ?> view)
      throws Exception {
    String asked = request.path().path() + "?" + request.query().rawValue();
    Snapshot report =
        reports.read(query, totals -> snapshot(asked + " " + totals.cursor(), rows.apply(totals)));
    try {
      response.header(HeaderNames.CACHE_CONTROL, "no-store");
      response.header(HeaderNames.ETAG, report.tag());
      ApiResponses.sendList(request, response, report.rows(), view);
    } finally {
      MemoryBudget.SENDING.release(report.bytes());
    }
  }

  private static Snapshot snapshot(String state, List<RevenueSum> rows) {
    Snapshot report = new Snapshot(ContentTag.of(state.getBytes(UTF_8)), rows);
    if (!MemoryBudget.SENDING.tryReserve(report.bytes())) {
      throw new OverloadedException("too many long answers are being sent");
    }
    return report;
  }
}
