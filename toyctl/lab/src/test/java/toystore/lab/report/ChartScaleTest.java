package toystore.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
}
