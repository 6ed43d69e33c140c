package toystore.sell.cli.report;

import java.util.ArrayList;
import java.util.List;
import toystore.client.Page;
import toystore.client.Sales;
import toystore.productfile.CsvForm;
import toystore.protocol.api.Booking;
import toystore.protocol.api.SalesQuery;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cluster.ExitCode;

/** Prints the bookings behind a report: each sale, refund and payout. The payouts come last. */
final class BookingExport {
  private final SalesQuery query;
  private final CommandOutput output;
  private boolean first = true;

  BookingExport(SalesQuery query, CommandOutput output) {
    this.query = query;
    this.output = output;
  }

  int run(Sales sales) throws InterruptedException {
    List<Booking> payouts = new ArrayList<>();
    String after = null;
    do {
      Page<Booking> page = sales.bookings(query, after);
      List<Booking> others = new ArrayList<>();
      page.items().forEach(row -> (row.kind().equals(Booking.PAYOUT) ? payouts : others).add(row));
      print(others);
      after = page.next();
    } while (after != null && output.hasReader());
    print(payouts);
    if (first) {
      output.noElements(Booking.class, true);
    }
    return ExitCode.OK;
  }

  private void print(List<Booking> rows) {
    if (!rows.isEmpty()) {
      boolean header = first;
      first = false;
      var _ = output.elements(rows, header, () -> DataText.csv(rows, header, CsvForm.COMMAS));
    }
  }
}
