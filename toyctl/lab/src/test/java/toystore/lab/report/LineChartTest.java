package toystore.lab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LineChartTest {
  @Test
  @DisplayName("A line connects neighbouring measurements and leaves out missing ones")
  void lineHasGapsWhereNothingWasMeasured() {
    String html =
        new LineChart(
                "latency <of> each p",
                "Median (ms)",
                "p",
                List.of("0", "0.5", "0.8", "1"),
                List.of(
                    new LineChart.Line("cache on", Arrays.asList(2.0, 1.0, null, 4.0)),
                    new LineChart.Line("cache off", Arrays.asList(null, null, null, null))))
            .html();

    assertThat(html)
        .contains("latency &lt;of&gt; each p")
        .contains("[2.0,1.0,null,4.0]", "[null,null,null,null]")
        .contains("cache off")
        .contains("\"0.8\"");
  }

  @Test
  @DisplayName("Each line needs a height, or null, for each value")
  void heightsMustMatchTheValues() {
    List<LineChart.Line> lines = List.of(new LineChart.Line("short", List.of(1.0)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new LineChart("c", "q", "p", List.of("0", "1"), lines))
        .withMessageContaining("short needs 2 heights");
  }
}
