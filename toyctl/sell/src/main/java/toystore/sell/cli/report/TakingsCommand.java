package toystore.sell.cli.report;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.internal.http.ReportParameters;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.Takings;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl takings} */
@Command(
    name = "takings",
    description = {
      "Shows the money of one day by how it was paid: cash, card, other labels, and the shop.",
      "The rows add up to that day of 'toyctl report'."
    })
public final class TakingsCommand extends ToyctlCommand {
  @Option(names = "--day", paramLabel = "DATE", description = "As in 2027-01-08 (default: today).")
  private @Nullable String day;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The IANA time zone of the day (default: the store's).")
  private @Nullable String zone;

  @Override
  public Integer call() throws InterruptedException {
    String named = zone != null ? zone : context.clients().zone().getId();
    SalesQuery query =
        ReportCommand.parsed(
            context,
            "takings",
            () -> ReportParameters.parseDay(name -> name.equals("day") ? day : named));
    LocalDate date = requireNonNull(query.from());
    List<Takings> rows = sales("takings", null, sales -> sales.takings(date, query.zone()));
    TextTable table = new TextTable("PAID BY", "REVENUE", "REFUNDED", "NET");
    for (Takings row : rows) {
      table.row(
          requireNonNullElse(row.paidBy(), "(shop)"), row.revenue(), row.refunded(), row.net());
    }
    String when = "The day is " + date + " in " + query.parameters().get("zone") + ".";
    if (output.isCsv()) {
      output.progress(when);
    }
    // List the columns explicitly, so that the CSV has the column paid_by even if no row has a
    // value for it.
    output.part(
        List.of("paid_by", "revenue", "refunded", "net"),
        rows,
        true,
        true,
        () -> table.render() + "\n" + when);
    return ExitCode.OK;
  }
}
