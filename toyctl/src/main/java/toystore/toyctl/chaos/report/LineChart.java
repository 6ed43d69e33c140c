package toystore.toyctl.chaos.report;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.chaos.report.ChartScale.Tick;
import toystore.toyctl.cluster.HtmlText;

/**
 * A chart with several lines over the same values of one parameter.
 *
 * @param caption the content of the chart in words, also for people who cannot see the chart
 * @param quantity what the vertical axis shows, with its unit
 * @param parameter what the horizontal axis shows
 * @param values the values of the parameter, as text
 * @param lines at most {@link #MAX_LINES} lines
 */
public record LineChart(
    String caption, String quantity, String parameter, List<String> values, List<Line> lines) {
  public static final int MAX_LINES = 3;

  /**
   * One line.
   *
   * @param heights a value of at least 0 for each value of the parameter, or null where nothing was
   *     measured
   */
  public record Line(String name, List<@Nullable Double> heights) {}

  public LineChart {
    values = List.copyOf(values);
    lines = List.copyOf(lines);
    if (lines.size() > MAX_LINES) {
      throw new IllegalArgumentException("a chart has at most " + MAX_LINES + " lines");
    }
    for (Line line : lines) {
      if (line.heights.size() != values.size()) {
        throw new IllegalArgumentException(line.name + " needs " + values.size() + " heights");
      }
    }
  }

  String html() {
    double end =
        ChartScale.end(
            Math.max(
                0.1,
                lines.stream()
                    .flatMap(line -> line.heights.stream())
                    .filter(Objects::nonNull)
                    .mapToDouble(Double::doubleValue)
                    .max()
                    .orElse(0)));
    return "<figure><figcaption>"
        + HtmlText.escape(caption)
        + "</figcaption>\n<div class=\"row curve tall\"><div class=\"name\"><b>"
        + HtmlText.escape(quantity)
        + "</b>"
        + legend()
        + "</div><div class=\"plot\"><svg viewBox=\"0 0 1000 1000\" preserveAspectRatio=\"none\""
        + " aria-hidden=\"true\">"
        + IntStream.range(0, lines.size()).mapToObj(i -> path(i, end)).collect(Collectors.joining())
        + "</svg>"
        + ChartScale.linear(end).stream().map(LineChart::height).collect(Collectors.joining())
        + "</div></div>\n<div class=\"row axis\"><div class=\"name\">"
        + HtmlText.escape(parameter)
        + "</div><div class=\"plot\">"
        + IntStream.range(0, values.size()).mapToObj(this::value).collect(Collectors.joining())
        + "</div></div></figure>\n";
  }

  private String legend() {
    return IntStream.range(0, lines.size())
        .mapToObj(
            i -> "<br><i class=\"key line s" + i + "\"></i> " + HtmlText.escape(lines.get(i).name))
        .collect(Collectors.joining());
  }

  /** Connects neighbouring measurements. A value without a neighbour becomes a short dash. */
  private String path(int index, double end) {
    List<@Nullable Double> heights = lines.get(index).heights;
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < heights.size(); i++) {
      Double height = heights.get(i);
      if (height != null) {
        double x = 1000 * position(i);
        double y = 1000 - 1000 * height / end;
        boolean connected = i > 0 && heights.get(i - 1) != null;
        path.append(
            connected
                ? String.format(Locale.ROOT, "L%.1f %.1f", x, y)
                : String.format(Locale.ROOT, "M%.1f %.1fh20h-10", x - 10, y));
      }
    }
    return "<path class=\"line s" + index + "\" d=\"" + path + "\"/>";
  }

  /** The horizontal position of a value, from 0 to 1, with a margin on both sides. */
  private double position(int value) {
    return (value + 0.5) / values.size();
  }

  private static String height(Tick tick) {
    return String.format(
        Locale.ROOT,
        "<span style=\"bottom:%.1f%%\">%s</span>",
        100 * tick.position(),
        tick.label());
  }

  private String value(int index) {
    return String.format(
        Locale.ROOT,
        "<span style=\"left:%.2f%%\">%s</span>",
        100 * position(index),
        HtmlText.escape(values.get(index)));
  }
}
