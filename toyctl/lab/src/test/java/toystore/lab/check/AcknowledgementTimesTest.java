package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AcknowledgementTimesTest {
  private static final long MS = 1_000_000;
  private final AcknowledgementTimes times = new AcknowledgementTimes();

  private void acknowledge(long beginMs, long endMs) {
    times.add(beginMs * MS, endMs * MS);
  }

  @Test
  @DisplayName("The longest gap is found even if it begins before the window")
  void longestGapMayExceedTheWindow() {
    acknowledge(0, 10);
    acknowledge(5, 20);
    acknowledge(15, 500);
    acknowledge(490, 510);

    AcknowledgementTimes.Gap gap = times.longestGap(100 * MS, 505 * MS);

    assertThat(gap).isEqualTo(new AcknowledgementTimes.Gap(20 * MS, 500 * MS));
    assertThat(gap.length()).isEqualTo(Duration.ofMillis(480));
  }

  @Test
  @DisplayName("A gap that lasts until the end of the window is found")
  void gapAtTheEndOfTheWindowCounts() {
    acknowledge(0, 10);

    assertThat(times.longestGap(20 * MS, 900 * MS).length()).isEqualTo(Duration.ofMillis(890));
  }

  @Test
  @DisplayName("A gap that ends before the window is ignored")
  void gapOutsideTheWindowDoesNotCount() {
    acknowledge(0, 10);
    acknowledge(0, 1000);
    acknowledge(0, 1010);
    acknowledge(0, 1020);

    assertThat(times.longestGap(1005 * MS, 1020 * MS).length()).isEqualTo(Duration.ofMillis(10));
  }

  @Test
  @DisplayName("The slowest purchase is one of the purchases that were in progress in the window")
  void slowestPurchaseWasInProgressInTheWindow() {
    acknowledge(0, 400);
    acknowledge(450, 650);
    acknowledge(700, 1700);

    assertThat(times.slowest(500 * MS, 600 * MS)).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  @DisplayName("The counts for each second and the percentiles are correct for many purchases")
  void countsAndPercentilesOfManyPurchases() {
    for (int i = 0; i < 10_000; i++) {
      acknowledge(i, i + 1);
    }
    acknowledge(9_000, 11_500);

    assertThat(times.count()).isEqualTo(10_001);
    assertThat(times.latencies().p50()).isBetween(0.99, 1.01);
    assertThat(times.latencies().max()).isBetween(2499.0, 2502.0);
    assertThat(times.perSecond(0)).hasSize(12).startsWith(999, 1000).endsWith(1, 1);
  }

  @Test
  @DisplayName("A chart shows a gap of 100 ms as several steps without an acknowledgement")
  void gapIsVisibleAsEmptySteps() {
    acknowledge(0, 10);
    acknowledge(2, 20);
    acknowledge(10, 30);
    acknowledge(20, 130);

    assertThat(times.steps(0, 149 * MS, Duration.ofMillis(50)))
        .containsExactly(
            new AcknowledgementTimes.Step(3, 18, 20),
            new AcknowledgementTimes.Step(0, 0, 0),
            new AcknowledgementTimes.Step(1, 110, 110));
    assertThat(times.steps(20 * MS, 30 * MS, Duration.ofMillis(20)))
        .as("the first step contains the beginning of the window")
        .containsExactly(new AcknowledgementTimes.Step(2, 18, 20));
  }
}
