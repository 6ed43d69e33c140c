package toystore.lab.chaos;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.report.LineChart;
import toystore.lab.report.ReportPage;
import toystore.protocol.api.Draw;
import toystore.sell.draw.DrawCheck;

/**
 * The result of a {@link SaleDemo}.
 *
 * @param tickets the number of seats in the hall. The figures in {@code samples}, and the reserved
 *     and sold units in {@code proof}, are also numbers of seats and not of tickets
 * @param killsMs the time of each kill, in milliseconds since the start of the demo
 * @param proof the results of checking the store's promises (see docs/internals/correctness.md)
 * @param openingMs the scheduled opening of the sale, in milliseconds since the start of the demo
 * @param draw the result of a check that reads the feed and verifies that the waiting checkouts got
 *     their turns in the sequence of the draw. {@code toyctl pool draw} makes the same check
 */
public record SaleReport(
    long seed,
    int buyers,
    int tickets,
    List<Long> killsMs,
    PromiseReport proof,
    List<Sample> samples,
    List<FaultTimeline.Event> timeline,
    long openingMs,
    DrawCheck.Report draw)
    implements FaultReport {
  /**
   * The state of the sale at one time, according to the feed: the numbers of reserved, sold and
   * admitted seats, and the number of waiting checkouts.
   */
  public record Sample(long ms, long reserved, long sold, long waiting, long admitted) {}

  public SaleReport {
    killsMs = List.copyOf(killsMs);
    samples = List.copyOf(samples);
    timeline = List.copyOf(timeline);
  }

  @Override
  public boolean holds() {
    return proof.holds();
  }

  private List<String> conclusions() {
    CheckoutLedger.Totals totals = requireNonNull(proof.sales());
    return List.of(
        buyers
            + " buyers, "
            + tickets
            + " seats, "
            + killsMs.size()
            + " kills, "
            + samples.getLast().ms() / 1000
            + " s, seed "
            + seed,
        totals.text(),
        requireNonNull(proof.pools()).text(),
        requireNonNull(proof.tickets()).text(),
        "seed of the draw: "
            + draw.draws().stream().map(Draw::seed).collect(Collectors.joining(", ")),
        "sold: "
            + totals.sold()
            + " of "
            + tickets
            + "; most seats for one buyer: "
            + totals.mostPerCustomer()
            + " (limit "
            + SaleCrowd.LIMIT
            + ")",
        proof.holds()
            ? "Nothing was sold early, and the turns followed the draw. Everybody who was told yes has their tickets.\n"
                + "Each valid ticket got in exactly once. The replicas are equal, and the stock is exact."
            : "A PROMISE IS BROKEN: " + proof.findingCount() + " violations");
  }

  @Override
  public String text() {
    int rows = 10;
    int width = 50;
    StringBuilder chart =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%7s%-50s %5s %7s %8s\n",
                "",
                "# sold   + reserved   . free",
                "sold",
                "waiting",
                "admitted"));
    for (int row = 1; row <= rows; row++) {
      Sample sample = samples.get((samples.size() - 1) * row / rows);
      int sold = Math.clamp(sample.sold() * width / tickets, 0, width);
      int taken = Math.clamp((sample.sold() + sample.reserved()) * width / tickets, sold, width);
      chart.append(
          String.format(
              Locale.ROOT,
              "%3d s  %s%s%s %5d %7d %8d\n",
              sample.ms() / 1000,
              "#".repeat(sold),
              "+".repeat(taken - sold),
              ".".repeat(width - taken),
              sample.sold(),
              sample.waiting(),
              sample.admitted()));
    }
    return chart + "\n" + String.join("\n", conclusions());
  }

  @Override
  public ReportPage page() {
    List<LineChart.Line> lines =
        List.of(
            line("sold or reserved", sample -> sample.sold() + sample.reserved()),
            line("sold", Sample::sold),
            line("admitted", Sample::admitted));
    return new ReportPage(
        "A sale with crashes",
        proof.holds(),
        conclusions().stream().flatMap(String::lines).toList(),
        proof.findings(),
        List.of(
            ReportPage.Section.overTime(
                "Seats",
                "Each dashed line is a kill -9 of the order leader or of the catalog.",
                samples.stream().map(Sample::ms).toList(),
                killsMs,
                lines),
            ReportPage.Section.overTime(
                "Queue",
                String.format(
                    Locale.ROOT,
                    "The sale opens after %.1f s. Its close ends the checkouts that still wait.",
                    openingMs / 1e3),
                samples.stream().map(Sample::ms).toList(),
                killsMs,
                List.of(line("waiting", Sample::waiting))),
            ReportPage.Section.text(
                    "Timeline",
                    timeline.stream()
                        .map(FaultTimeline.Event::text)
                        .collect(Collectors.joining("\n")))
                .fold()));
  }

  private LineChart.Line line(String name, ToDoubleFunction<Sample> value) {
    List<@Nullable Double> heights = new ArrayList<>();
    samples.forEach(sample -> heights.add(value.applyAsDouble(sample)));
    return new LineChart.Line(name, heights);
  }
}
