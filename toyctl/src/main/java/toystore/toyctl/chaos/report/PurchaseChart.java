package toystore.toyctl.chaos.report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import toystore.toyctl.chaos.check.AcknowledgementTimes.Step;
import toystore.toyctl.chaos.report.ChartScale.Tick;
import toystore.toyctl.cluster.HtmlText;

/**
 * A chart of the rate and the latency of purchases, with a row for each fault. The chart consists
 * of HTML elements, so that its text keeps its size on a narrow screen.
 *
 * @param caption the content of the chart in words, also for people who cannot see the chart
 * @param origin the event at time 0, for example "the start of the experiment"
 * @param fromMs the time at the left end of the chart
 * @param stepMs the length of each step
 * @param steps the purchases that were acknowledged in each step
 * @param spans the periods that are shown below the curves; periods with the same name are in the
 *     same row
 */
public record PurchaseChart(
    String caption, String origin, long fromMs, long stepMs, List<Step> steps, List<Span> spans) {
  /**
   * A chart with more spans than this has no dashed lines, because so many lines would hide the
   * curves.
   */
  private static final int MAX_LINES = 60;

  /** The height and the width of the curves, in units that the browser scales to fit the chart. */
  private static final double SIZE = 1000;

  /**
   * A named period. Its times are in milliseconds since the origin of the chart.
   *
   * @param fault whether a fault was active; a dashed line in the curves marks the beginning of a
   *     fault
   */
  public record Span(String name, double fromMs, double toMs, boolean fault) {}

  public PurchaseChart {
    steps = List.copyOf(steps);
    spans = List.copyOf(spans);
  }

  String html() {
    double perSecond = 1000.0 / stepMs;
    double maximumRate =
        ChartScale.end(
            Math.max(4, steps.stream().mapToInt(Step::count).max().orElse(0) * perSecond));
    double slowest = steps.stream().mapToDouble(Step::slowestMs).max().orElse(0);
    double maximumMs = Math.max(10, Math.pow(10, Math.ceil(Math.log10(Math.max(1, slowest)))));
    return "<figure><figcaption>"
        + HtmlText.escape(caption)
        + "</figcaption>\n"
        + row(
            "curve",
            "<b>Acknowledged purchases</b><br>per second, counted every " + duration(stepMs),
            svg(area(step -> step.count() * perSecond / maximumRate))
                + heights(ChartScale.linear(maximumRate)))
        + row(
            "curve",
            "<b>Latency of purchases</b><br>"
                + "<i class=\"key line\"></i> median<br><i class=\"key area\"></i> slowest<br>"
                + "(logarithmic scale)",
            svg(
                    area(step -> ChartScale.logarithmic(step.slowestMs(), maximumMs))
                        + medians(maximumMs))
                + heights(ChartScale.powersOfTen(maximumMs)))
        + spanRows()
        + row("axis", "Time since " + HtmlText.escape(origin), times())
        + "</figure>\n";
  }

  private static String duration(long ms) {
    return ms < 1000 ? ms + " ms" : ms / 1000 + " s";
  }

  private static String row(String type, String name, String plot) {
    return "<div class=\"row %s\"><div class=\"name\">%s</div><div class=\"plot\">%s</div></div>\n"
        .formatted(type, name, plot);
  }

  private String svg(String curves) {
    return "<svg viewBox=\"0 0 1000 1000\" preserveAspectRatio=\"none\" aria-hidden=\"true\">"
        + (spans.size() > MAX_LINES ? "" : lines())
        + curves
        + "</svg>";
  }

  /** A vertical line at the beginning of each fault. */
  private String lines() {
    return spans.stream()
        .filter(Span::fault)
        .mapToDouble(span -> position(span.fromMs) * SIZE)
        .filter(x -> x > 0 && x < SIZE)
        .mapToObj(x -> String.format(Locale.ROOT, "<path class=\"mark\" d=\"M%.1f 0V1000\"/>", x))
        .collect(Collectors.joining());
  }

  /** The area below a curve. The heights are from 0 to 1. */
  private String area(ToDoubleFunction<Step> height) {
    StringBuilder path = new StringBuilder("M0 1000");
    for (int i = 0; i < steps.size(); i++) {
      path.append(
          String.format(
              Locale.ROOT,
              "V%.0fH%.1f",
              SIZE - SIZE * height.applyAsDouble(steps.get(i)),
              right(i)));
    }
    return "<path class=\"area\" d=\"" + path + "V1000Z\"/>";
  }

  /** A line for the median latencies, which is interrupted where no purchase was acknowledged. */
  private String medians(double maximumMs) {
    StringBuilder path = new StringBuilder();
    boolean connected = false;
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.count() > 0) {
        double y = SIZE - SIZE * ChartScale.logarithmic(step.medianMs(), maximumMs);
        path.append(
            connected
                ? String.format(Locale.ROOT, "V%.0f", y)
                : String.format(Locale.ROOT, "M%.1f %.0f", right(i - 1), y));
        path.append(String.format(Locale.ROOT, "H%.1f", right(i)));
      }
      connected = step.count() > 0;
    }
    return "<path class=\"line\" d=\"" + path + "\"/>";
  }

  private double right(int step) {
    return SIZE * (step + 1) / steps.size();
  }

  private String spanRows() {
    Map<String, List<Span>> rows =
        spans.stream()
            .sorted(Comparator.comparingDouble(Span::fromMs))
            .collect(Collectors.groupingBy(Span::name, LinkedHashMap::new, Collectors.toList()));
    return rows.entrySet().stream()
        .map(
            entry ->
                row(
                    "span",
                    HtmlText.escape(entry.getKey()),
                    entry.getValue().stream().map(this::bar).collect(Collectors.joining())))
        .collect(Collectors.joining());
  }

  private String bar(Span span) {
    double left = Math.clamp(position(span.fromMs), 0, 1);
    double right = Math.clamp(position(span.toMs), 0, 1);
    return String.format(
        Locale.ROOT,
        "<i%s style=\"left:%.2f%%;width:%.2f%%\"></i>",
        span.fault ? " class=\"fault\"" : "",
        100 * left,
        100 * (right - left));
  }

  private double position(double ms) {
    return (ms - fromMs) / (steps.size() * stepMs);
  }

  private static String heights(List<Tick> ticks) {
    return ticks.stream()
        .map(
            tick ->
                String.format(
                    Locale.ROOT,
                    "<span style=\"bottom:%.1f%%\">%s</span>",
                    100 * tick.position(),
                    tick.label()))
        .collect(Collectors.joining());
  }

  private String times() {
    return ChartScale.time(fromMs, fromMs + steps.size() * stepMs).stream()
        .map(
            tick ->
                String.format(
                    Locale.ROOT,
                    "<span style=\"left:%.2f%%\">%s</span>",
                    100 * tick.position(),
                    tick.label()))
        .collect(Collectors.joining());
  }
}
