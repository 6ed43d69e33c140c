package toystore.toyctl.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartScaleTest {
  @ParameterizedTest
  @ValueSource(ints = {45, 90, 119, 200, 477, 1500})
  @DisplayName("A chart's steps are at most half as long as the gap that the chart shows")
  void gapContainsACompleteStep(int gapMs) {
    long step = ChartScale.stepMs(13_000, gapMs);

    assertThat(2 * step).isLessThanOrEqualTo(gapMs);
    assertThat(13_000 / step).isLessThanOrEqualTo(700);
  }

  @Test
  @DisplayName("A chart of a long run has at most 700 steps, even if it then hides short gaps")
  void longChartHasFewSteps() {
    for (long seconds = 60; seconds < 1_000_000; seconds *= 3) {
      assertThat(seconds * 1000 / ChartScale.stepMs(seconds * 1000, 100)).isBetween(200L, 700L);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-120, 360, -100 ms, 300 ms",
    "0, 9000, 0 ms, 8000 ms",
    "0, 13000, 0 s, 12 s",
    "0, 65000, 0 s, 60 s",
    "0, 3600000, 0 min, 50 min"
  })
  @DisplayName("The time axis has round numbers with a unit")
  void timeAxisHasRoundNumbersWithAUnit(long from, long to, String first, String last) {
    List<ChartScale.Tick> ticks = ChartScale.time(from, to);

    assertThat(ticks).hasSizeBetween(4, 9);
    assertThat(ticks.getFirst().label()).isEqualTo(first);
    assertThat(ticks.getLast().label()).isEqualTo(last);
    assertThat(ticks).allSatisfy(tick -> assertThat(tick.position()).isBetween(0.0, 1.0));
  }

  @Test
  @DisplayName("The latency axis is logarithmic, with a mark for each power of ten")
  void latencyAxisIsLogarithmic() {
    assertThat(ChartScale.powersOfTen(10_000))
        .extracting(ChartScale.Tick::label)
        .containsExactly("1 ms", "10 ms", "100 ms", "1 s", "10 s");
    assertThat(ChartScale.logarithmic(100, 10_000)).isEqualTo(0.5);
    assertThat(ChartScale.logarithmic(0, 10_000)).isZero();
  }
}
