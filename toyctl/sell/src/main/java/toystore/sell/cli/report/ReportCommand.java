package toystore.sell.cli.report;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.client.ReportRangeException;
import toystore.client.Sales;
import toystore.internal.http.ApiException;
import toystore.internal.http.ReportParameters;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl report} */
@Command(
    name = "report",
    description = {
      "Shows the ordered and the cancelled units with their money, for each day and product.",
      "A cancellation counts on its own day, with the amount that was refunded."
    })
public final class ReportCommand extends ToyctlCommand {
  /** The number of rows that are formatted at once. It bounds the memory that the output needs. */
  private static final int PART = 1_000;

  @Option(
      names = "--by",
      paramLabel = "day|product",
      description = "With 'product', add up all days (default: day).")
  private @Nullable String by;

  @Option(names = "--from", paramLabel = "DATE", description = "The first day, as in 2027-01-08.")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "DATE", description = "The last day.")
  private @Nullable String to;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The IANA time zone of the days, as in Europe/Berlin (default: the store's).")
  private @Nullable String zone;

  @Option(
      names = "--bookings",
      description =
          "Print each sale, refund and payout instead, as comma-separated values."
              + " They add up to the report and to the takings.")
  private boolean bookings;

  @Override
  public Integer call() throws InterruptedException {
    SalesQuery query = parsed(context, "report", this::query);
    List<SalesRow> rows = sales("report", null, sales -> read(sales, query));
    boolean byDay = query.by() == SalesQuery.By.DAY;
    if (bookings) {
      // The bookings do not need the report's rows. The report was still requested above, because
      // that request validates the range of days. It refuses a range with archived orders, and
      // suggests a range that is available.
      return sales("report", null, new BookingExport(query, output)::run);
    }
    if (output.isForPeople()) {
      output.data(rows, () -> table(rows, byDay) + "\n" + zoneInWords(query));
      return ExitCode.OK;
    }
    output.progress(zoneInWords(query));
    if (rows.isEmpty()) {
      String header = (byDay ? "day," : "") + "name,sold,cancelled,revenue,refunded,net";
      output.dataOrCsv(rows, output.csvForm().text(List.of(List.of(header.split(",", -1)))));
    }
    for (int at = 0; at < rows.size() && output.hasReader(); at += PART) {
      int end = Math.min(at + PART, rows.size());
      output.part(List.of(), rows.subList(at, end), at == 0, end == rows.size(), () -> "");
    }
    return ExitCode.OK;
  }

  private static String zoneInWords(SalesQuery query) {
    return "Days are those of the time zone " + query.parameters().get("zone") + ".";
  }

  private List<SalesRow> read(Sales sales, SalesQuery query) throws InterruptedException {
    try {
      return sales.report(query);
    } catch (ReportRangeException e) {
      LocalDate first = e.firstDay() == null ? query.from() : e.firstDay();
      LocalDate last = e.lastDay() == null ? query.to() : e.lastDay();
      boolean empty = first != null && last != null && last.isBefore(first);
      StringBuilder possible = new StringBuilder("toyctl report" + (bookings ? " --bookings" : ""));
      new SalesQuery(query.by(), first, empty ? null : last, query.zone())
          .parameters()
          .forEach((name, value) -> possible.append(" --").append(name).append(' ').append(value));
      throw new ToyctlException(
          ExitCode.FAILED, "report", ErrorText.reason(e), possible.toString(), e);
    }
  }

  private SalesQuery query() {
    return ReportParameters.parse(name ->
        switch (name) {
          case "by" -> by;
          case "from" -> from;
          case "to" -> to;
          default -> zone != null ? zone : context.clients().zone().getId();
        });
  }

  /** Runs a parser of a command's options, and turns an invalid option into a usage error. */
  static SalesQuery parsed(CommandContext context, String command, Supplier<SalesQuery> parser) {
    try {
      return parser.get();
    } catch (ApiException e) {
      String wrong = e.problem().requested();
      String right = e.problem().suggestion();
      throw new ToyctlException(
          ExitCode.USAGE,
          command,
          "--" + e.problem().message(),
          wrong == null || right == null
              ? "toyctl " + command + " --help"
              : context.invocation().corrected(wrong, right),
          e);
    }
  }

  /**
   * Renders the text table, with a last row of totals. Machine-readable formats have no such row,
   * because a program that adds up the rows would count everything twice.
   */
  private static String table(List<SalesRow> rows, boolean byDay) {
    int first = byDay ? 0 : 1;
    String[] header = {"DAY", "NAME", "ORDERED", "CANCELLED", "REVENUE", "REFUNDED", "NET"};
    TextTable table = new TextTable(Arrays.copyOfRange(header, first, header.length));
    Optional<SalesRow> total = rows.stream().reduce(ReportCommand::sum);
    for (SalesRow row :
        rows.size() < 2 ? rows : Stream.concat(rows.stream(), total.stream()).toList()) {
      @Nullable Object[] cells = {
        row.day(), row.name(), row.sold(), row.cancelled(), row.revenue(), row.refunded(), row.net()
      };
      table.row(Arrays.copyOfRange(cells, first, cells.length));
    }
    return table.render();
  }

  private static SalesRow sum(SalesRow a, SalesRow b) {
    return new SalesRow(
        "",
        "(total)",
        a.sold() + b.sold(),
        a.cancelled() + b.cancelled(),
        a.revenue().add(b.revenue()),
        a.refunded().add(b.refunded()),
        a.net().add(b.net()));
  }
}
