package toystore.sales.frontend.report;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.frontend.http.PathPrefix;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ReportParameters;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.SalesQuery;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.SalesCalls;

/**
 * Answers the queries that scan many orders. For each request, a replica scans only a short part of
 * the orders, and the client continues with a further request.
 */
public record ScanQueries(JournalQueries journal, String zone) {
  public void orders(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "product", "pool", "still_owed", "after", "limit");
    Map<String, String> query = new LinkedHashMap<>();
    for (String filter : List.of("product", "pool")) {
      String name = RequestParameters.text(request, filter);
      if (name != null) {
        query.put(filter, InputLimits.checkName(name));
      }
    }
    String owed = RequestParameters.text(request, "still_owed");
    if (owed != null) {
      if (!owed.equals("true")) {
        throw ApiException.badRequest(
            "still_owed can only be true; leave it out to get all orders");
      }
      query.put("still_owed", owed);
    }
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, SalesCalls.MAX_SEARCHED, SalesCalls.MAX_SEARCHED);
    var step = new SalesCalls.SearchStep(query.get("product"), query.get("pool"), after, limit);
    JournalQueries.Page page =
        journal.read(
            (owed == null ? SalesCalls.SEARCH_ORDERS : SalesCalls.SEARCH_OWED_ORDERS).with(step));
    query.put("after", Long.toString(after));
    query.put("limit", Integer.toString(limit));
    sendLinked(request, response, page, ApiPaths.ORDER_REPORT, query);
  }

  public void bookings(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "from", "to", "zone", "after");
    SalesQuery days = ReportParameters.parse(RevenueReportRoute.parameters(request, zone));
    Map<String, String> query = new LinkedHashMap<>(days.parameters());
    query.remove("by");
    String after = RequestParameters.text(request, "after");
    if (after != null) {
      query.put("after", InputLimits.checkText("after", after, InputLimits.MAX_LABEL));
    }
    JournalQueries.Page page =
        journal.read(SalesCalls.BOOKINGS.with(SalesCalls.ReportPage.of(days, after)));
    sendLinked(request, response, page, ApiPaths.BOOKINGS, query);
  }

  private static void sendLinked(
      ServerRequest request,
      ServerResponse response,
      JournalQueries.Page page,
      String path,
      Map<String, String> query) {
    String next = page.next();
    if (next != null) {
      query.put("after", next);
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    JournalQueries.send(request, response, page);
  }

  public void minutes(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "since_ms", "after");
    boolean byTime = request.query().contains("since_ms");
    if (byTime == request.query().contains("after")) {
      throw ApiException.badRequest(
          "give either since_ms, a time in milliseconds since 1970, or the after of the last answer");
    }
    var from =
        new SalesCalls.MinutesFrom(
            byTime ? RequestParameters.number(request, "since_ms", 0) : null,
            RequestParameters.after(request));
    JournalQueries.send(request, response, journal.read(SalesCalls.MINUTES.with(from)));
  }
}
