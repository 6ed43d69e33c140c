package toystore.toyctl.chaos;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.chaos.check.SaleLedger;
import toystore.toyctl.chaos.report.LineChart;
import toystore.toyctl.chaos.report.ReportPage;

/**
 * The result of a {@link SaleDemo}.
 *
 * @param killsMs when each kill happened, in milliseconds since the start of the sale
 */
public record SaleReport(
    long seed,
    int buyers,
    int tickets,
    List<Long> killsMs,
    PromiseReport proof,
    List<Sample> samples,
    List<FaultTimeline.Event> timeline)
    implements FaultReport {
  /** The tickets at one moment, as the feed had told them. */
  public record Sample(long ms, long reserved, long sold) {}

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
    SaleLedger.Totals totals = requireNonNull(proof.sales());
    return List.of(
        buyers
            + " buyers, "
            + tickets
            + " tickets, "
            + killsMs.size()
            + " kills, "
            + samples.getLast().ms() / 1000
            + " s, seed "
            + seed,
        totals.text(),
        "sold: "
            + totals.sold()
            + " of "
            + tickets
            + "; most of one kind for one buyer: "
            + totals.mostPerCustomer()
            + " (limit "
            + SaleDemo.LIMIT
            + ")",
        proof.holds()
            ? "Everybody who was told yes has their tickets. The replicas are equal, and the stock is exact."
            : "A PROMISE IS BROKEN: " + proof.findingCount() + " violations");
  }

  @Override
  public String text() {
    int rows = 10;
    int width = 50;
    StringBuilder chart = new StringBuilder("       # sold   + reserved   . free\n");
    for (int row = 1; row <= rows; row++) {
      Sample sample = samples.get((samples.size() - 1) * row / rows);
      int sold = Math.clamp(sample.sold() * width / tickets, 0, width);
      int taken = Math.clamp((sample.sold() + sample.reserved()) * width / tickets, sold, width);
      chart.append(
          String.format(
              Locale.ROOT,
              "%3d s  %s%s%s %d\n",
              sample.ms() / 1000,
              "#".repeat(sold),
              "+".repeat(taken - sold),
              ".".repeat(width - taken),
              sample.sold()));
    }
    return chart + "\n" + String.join("\n", conclusions());
  }

  @Override
  public ReportPage page() {
    List<LineChart.Line> lines =
        List.of(
            line("sold or reserved", sample -> sample.sold() + sample.reserved()),
            line("sold", Sample::sold));
    return new ReportPage(
        "A sale with crashes",
        proof.holds(),
        conclusions(),
        proof.findings(),
        List.of(
            ReportPage.Section.overTime(
                "Tickets",
                "Each dashed line is a kill -9 of the order leader or of the catalog.",
                samples.stream().map(Sample::ms).toList(),
                killsMs,
                lines),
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
