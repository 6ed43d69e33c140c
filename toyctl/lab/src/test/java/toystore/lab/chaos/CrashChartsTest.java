package toystore.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.lab.check.AcknowledgementTimes;
import toystore.lab.report.PurchaseChart;

class CrashChartsTest {
  private static Crash crash(int number, String node, double gap) {
    return new Crash(
        number, node, 2000L * number, -1, gap - 20, "order-1", gap, gap + 5, 1500, gap, gap, 10);
  }

  @Test
  @DisplayName("Each chart has steps that are shorter than the gap, and names the faults in it")
  void eachChartShowsItsGap() {
    List<PurchaseChart> charts =
        new CrashCharts(
                new AcknowledgementTimes(),
                new FaultTimeline(_ -> {}),
                List.of(crash(1, "order-3", 90), crash(2, "order-2", 200)))
            .all();

    assertThat(charts).hasSize(3);
    assertThat(charts.getFirst().stepMs()).as("for a gap of 90 ms").isBetween(10L, 45L);
    assertThat(charts.getFirst().spans())
        .extracting(PurchaseChart.Span::name)
        .containsExactly("order-3 is killed and restarts", "order-2 is killed and restarts");
    PurchaseChart longest = charts.get(1);
    assertThat(longest.caption()).contains("Crash 2: no client", "200 ms");
    assertThat(longest.stepMs()).as("for a gap of 200 ms").isBetween(5L, 25L);
    assertThat(longest.steps()).hasSizeBetween(20, 200);
    assertThat(longest.spans())
        .extracting(PurchaseChart.Span::name)
        .containsExactly(
            "order-2 is killed and restarts", "order-1 is the new leader", "no acknowledgement");
  }
}
