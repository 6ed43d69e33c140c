package toystore.frontend.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import toystore.node.failure.OverloadedException;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.RequestParameters;
import toystore.node.limit.MemoryBudget;
import toystore.protocol.api.SalesQuery;

/** Answers {@code GET /reports/sales}. */
public record SalesReportRoute(SalesReports reports) implements Handler {
  /** Rows whose memory is reserved until they are sent. */
  private record Snapshot(String tag, List<SalesSum> rows) {
    int bytes() {
      return rows.size() * SalesSum.BYTES;
    }
  }

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "by", "from", "to", "zone");
    SalesQuery query = SalesQuery.parse(name -> RequestParameters.text(request, name));
    Snapshot report = reports.read(query, totals -> snapshot(query, totals));
    try {
      response.header(HeaderNames.CACHE_CONTROL, "no-store");
      response.header(HeaderNames.ETAG, report.tag());
      ApiResponses.sendList(request, response, report.rows(), sum -> sum.row(query.by()));
    } finally {
      MemoryBudget.SENDING.release(report.bytes());
    }
  }

  private static Snapshot snapshot(SalesQuery query, SalesTotals totals) {
    String tag = ContentTag.of((query.parameters() + " " + totals.place()).getBytes(UTF_8));
    Snapshot report = new Snapshot(tag, totals.sortedRows());
    if (!MemoryBudget.SENDING.tryReserve(report.bytes())) {
      throw new OverloadedException("too many long answers are being sent");
    }
    return report;
  }
}
