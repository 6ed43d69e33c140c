package toystore.lab.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import toystore.lab.check.AcknowledgementTimes;
import toystore.lab.report.ChartScale;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.PurchaseChart.Span;

/** Creates the charts of a crash demonstration. */
final class CrashCharts {
  /**
   * The largest number of charts that each show a single crash. More charts would make the page
   * large, and would show nothing new.
   */
  private static final int MAX_DETAILS = 12;

  private final AcknowledgementTimes acknowledgements;
  private final FaultTimeline timeline;
  private final List<Crash> crashes;

  CrashCharts(AcknowledgementTimes acknowledgements, FaultTimeline timeline, List<Crash> crashes) {
    this.acknowledgements = acknowledgements;
    this.timeline = timeline;
    this.crashes = List.copyOf(crashes);
  }

  /**
   * Returns the chart of the whole run, followed by charts of single crashes. The crash with the
   * longest gap between two acknowledgements comes first.
   */
  List<PurchaseChart> all() {
    List<PurchaseChart> charts = new ArrayList<>();
    charts.add(overview());
    crashes.stream()
        .sorted(Comparator.comparingDouble(Crash::longestGap).reversed())
        .limit(MAX_DETAILS)
        .map(this::detail)
        .forEach(charts::add);
    return charts;
  }

  private PurchaseChart overview() {
    long endMs = timeline.msOf(acknowledgements.lastNanos(timeline.nanosOf(0)));
    double shortestGap = crashes.stream().mapToDouble(Crash::gap).min().orElse(0);
    return chart(
        "Each dashed line marks a kill. Each bar ends when the killed node has restarted and has"
            + " caught up with the other nodes.",
        "the start of the load",
        0,
        0,
        endMs,
        ChartScale.stepMs(endMs, shortestGap),
        crashes.stream().map(crash -> outage(crash, crash.killedMs())).toList());
  }

  /** Returns the period from the kill until the node has caught up again. */
  private static Span outage(Crash crash, long killedMs) {
    return new Span(
        crash.node() + " is killed and restarts", killedMs, killedMs + crash.caughtUp(), true);
  }

  private PurchaseChart detail(Crash crash) {
    List<Span> spans = new ArrayList<>();
    double gap = crash.longestGap();
    double begin = crash.lastBeforeLongestGap();
    spans.add(outage(crash, 0));
    if (crash.elected() != null) {
      spans.add(
          new Span(
              crash.successor() + " is the new leader",
              crash.elected(),
              Double.POSITIVE_INFINITY,
              false));
    }
    spans.add(new Span("no acknowledgement", begin, begin + gap, false));
    return chart(
        String.format(
            Locale.ROOT,
            "Crash %d: no client received an acknowledgement for %s.%s",
            crash.number(),
            crash.longestGapInWords(),
            begin <= gap ? " The dashed line marks the kill." : ""),
        "the kill of " + crash.node(),
        crash.killedMs(),
        (long) (begin - gap),
        (long) (begin + 3 * gap),
        ChartScale.stepMs(0, gap / 4),
        spans);
  }

  private PurchaseChart chart(
      String caption,
      String origin,
      long originMs,
      long fromMs,
      long toMs,
      long stepMs,
      List<Span> spans) {
    return new PurchaseChart(
        caption,
        origin,
        fromMs,
        stepMs,
        acknowledgements.steps(
            timeline.nanosOf(originMs + fromMs),
            timeline.nanosOf(originMs + toMs),
            Duration.ofMillis(stepMs)),
        spans);
  }
}
