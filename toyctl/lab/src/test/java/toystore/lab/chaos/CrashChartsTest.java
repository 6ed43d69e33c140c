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
        number,
        node,
        2000L * number,
        -1,
        gap - 20,
        "order-1",
        gap,
        gap + 5,
        1500,
        gap,
        gap,
        10,
        900);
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

  @Test
  @DisplayName("The first detail shows the longest gap, also if that comes at a return")
  void showsGapAtReturn() {
    Crash late = new Crash(2, "order-2", 4000, -1, null, null, 49, 60, 1500, 50, 700, 600, 1200);

    PurchaseChart longest =
        new CrashCharts(
                new AcknowledgementTimes(),
                new FaultTimeline(_ -> {}),
                List.of(crash(1, "order-3", 200), late))
            .all()
            .get(1);

    assertThat(longest.caption()).contains("Crash 2", "600 ms, at the return of order-2");
    assertThat(longest.spans().getLast())
        .isEqualTo(new PurchaseChart.Span("no acknowledgement", 1200, 1800, false));
    assertThat(longest.fromMs() + longest.steps().size() * longest.stepMs()).isGreaterThan(1800);
  }
}
