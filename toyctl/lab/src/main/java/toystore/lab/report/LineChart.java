package toystore.lab.report;

import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A line chart that shows how a measured quantity depends on one parameter. All lines have their
 * points at the same values of the parameter.
 *
 * @param caption a description of the chart, which must also serve people who cannot see the chart
 * @param quantity the label of the vertical axis, with its unit
 * @param parameter the label of the horizontal axis
 * @param values the values of the parameter, as text
 * @param lines at most {@link #MAX_LINES} lines
 */
public record LineChart(
    String caption, String quantity, String parameter, List<String> values, List<Line> lines) {
  public static final int MAX_LINES = 3;

  /**
   * One line of the chart.
   *
   * @param heights the measured quantity at each value of the parameter. Each element is at least
   *     0, or null if nothing was measured at that value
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
    Plot plot =
        new Plot(
            LongStream.range(0, values.size()).boxed().toList(),
            values,
            false,
            List.of(),
            lines.stream().map(line -> new Plot.Curve(line.name, false, line.heights)).toList());
    return Plot.figure(caption, plot.html(quantity), parameter);
  }
}
