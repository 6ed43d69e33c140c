package toystore.lab.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.AcknowledgementTimes.Step;
import toystore.toyctl.cluster.HtmlText;

/**
 * A chart of the rate and the latency of purchases over time. Below the curves, rows of bars show
 * periods such as faults.
 *
 * @param caption a description of the chart, which must also serve people who cannot see the chart
 * @param origin the event at time 0, for example "the start of the experiment"
 * @param fromMs the time at the left end of the chart
 * @param stepMs the length of each step (time bucket) of the horizontal axis
 * @param steps the number and the latency of the purchases that were acknowledged in each step
 * @param spans the periods that are shown below the curves; periods with the same name are in the
 *     same row
 */
public record PurchaseChart(
    String caption, String origin, long fromMs, long stepMs, List<Step> steps, List<Span> spans) {
  /**
   * The maximum number of dashed lines that mark the beginnings of faults. A chart with more faults
   * has no dashed lines at all, because they would hide the curves.
   */
  private static final int MAX_LINES = 60;

  /**
   * A named period that the chart shows as a bar. Its times are in milliseconds since the origin of
   * the chart.
   *
   * @param fault whether the period is a fault. A dashed line across the curves then marks its
   *     beginning
   */
  public record Span(String name, double fromMs, double toMs, boolean fault) {}

  public PurchaseChart {
    steps = List.copyOf(steps);
    spans = List.copyOf(spans);
  }

  String html() {
    String every = stepMs < 1000 ? stepMs + " ms" : stepMs / 1000 + " s";
    Plot rate =
        plot(
            false,
            curve(
                "per second, counted every " + every,
                true,
                step -> step.count() * 1000.0 / stepMs));
    Plot latency =
        plot(
            true,
            curve("slowest", true, step -> Math.max(1, step.slowestMs())),
            curve(
                "median", false, step -> step.count() == 0 ? null : Math.max(1, step.medianMs())));
    return Plot.figure(
        caption,
        rate.html("Acknowledged purchases")
            + latency.html("Latency of purchases (logarithmic scale)")
            + spanRows(),
        "Time since " + origin);
  }

  private Plot plot(boolean logarithmic, Plot.Curve... curves) {
    List<Long> times =
        LongStream.rangeClosed(0, steps.size()).mapToObj(i -> fromMs + i * stepMs).toList();
    List<Double> faults =
        spans.stream()
            .filter(span -> span.fault)
            .map(span -> position(span.fromMs))
            .filter(position -> position > 0 && position < 1)
            .toList();
    return new Plot(
        times,
        List.of(),
        logarithmic,
        faults.size() > MAX_LINES ? List.of() : faults,
        List.of(curves));
  }

  /**
   * Returns a curve with one point at the beginning of each step. An additional point repeats the
   * last value at the end of the last step.
   */
  private Plot.Curve curve(String name, boolean area, Function<Step, @Nullable Double> value) {
    List<@Nullable Double> values = new ArrayList<>(steps.stream().map(value).toList());
    values.add(values.isEmpty() ? null : values.getLast());
    return new Plot.Curve(name, area, values);
  }

  private String spanRows() {
    Map<String, List<Span>> rows =
        spans.stream()
            .sorted(Comparator.comparingDouble(Span::fromMs))
            .collect(Collectors.groupingBy(Span::name, LinkedHashMap::new, Collectors.toList()));
    return rows.entrySet().stream()
        .map(entry ->
            "<div class=\"row span\"><div class=\"name\">%s</div><div class=\"plot\">%s</div></div>\n"
                .formatted(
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
}
