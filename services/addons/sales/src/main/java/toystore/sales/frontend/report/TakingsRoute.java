package toystore.sales.frontend.report;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import toystore.internal.http.ReportParameters;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Takings;

/**
 * Answers {@code GET /reports/takings}. The answer has one row for each payment label in {@code
 * paid_by}, such as cash or card, sorted by label. The last row has the shop's online payments,
 * which have no label.
 */
public record TakingsRoute(RevenueReports byLabel, String zone) implements Handler {

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "day", "zone");
    SalesQuery day = ReportParameters.parseDay(RevenueReportRoute.parameters(request, zone));
    List<Takings> rows = new ArrayList<>();
    Takings shop = row(new RevenueSum(0, ""));
    for (RevenueSum sum : byLabel.read(day, totals -> totals.sortedRows(Set.of()))) {
      Takings row = row(sum);
      if (row.paidBy() == null) {
        shop = row;
      } else {
        rows.add(row);
      }
    }
    rows.add(shop);
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLargeData(request, response, rows);
  }

  private static Takings row(RevenueSum sum) {
    SalesRow row = sum.row(SalesQuery.By.PRODUCT);
    return new Takings(
        row.name().isEmpty() ? null : row.name(), row.revenue(), row.refunded(), row.net());
  }
}
