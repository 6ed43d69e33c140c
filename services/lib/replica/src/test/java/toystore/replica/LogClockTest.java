package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LogClockTest {
  private static final long START = 1_800_000_000_000L;

  private long nanos = -5_000_000_000L;
  private long wallMs = START;
  private final LogClock clock = new LogClock(() -> nanos, () -> wallMs);

  private void pass(Duration time) {
    nanos += time.toNanos();
    wallMs += time.toMillis();
  }

  @Test
  @DisplayName("The time of a new log begins at the time of the wall clock")
  void beginsWithTheWallClock() {
    assertThat(clock.estimateMs()).isEqualTo(START);
    clock.observe(0);
    assertThat(clock.estimateMs()).isEqualTo(START);
  }

  @Test
  @DisplayName("Once the log has a time, changes of the wall clock have no effect")
  void ignoresChangesOfTheWallClock() {
    clock.observe(START);
    for (long days : new long[] {2, -2, 400, -400}) {
      wallMs = START + Duration.ofDays(days).toMillis();
      assertThat(clock.estimateMs()).isEqualTo(START);
    }
    pass(Duration.ofSeconds(3));
    assertThat(clock.estimateMs()).isEqualTo(START + 3_000);
  }

  @Test
  @DisplayName("The log's time advances between entries, and a late entry does not set it back")
  void goesOnBetweenEntries() {
    clock.observe(START);
    pass(Duration.ofSeconds(10));
    // An entry that was proposed two seconds ago is applied now.
    clock.observe(START + 8_000);
    assertThat(clock.estimateMs()).isEqualTo(START + 10_000);
    pass(Duration.ofSeconds(1));
    assertThat(clock.estimateMs()).isEqualTo(START + 11_000);
  }

  @Test
  @DisplayName("The estimate is never before an observed time, and at most an hour after it")
  void boundsTheStepOfOneEntry() {
    clock.observe(START);
    pass(Duration.ofDays(3));
    assertThat(clock.estimateMs()).isEqualTo(START + LogClock.MAX_STEP.toMillis());
    clock.observe(START + LogClock.MAX_STEP.toMillis());
    assertThat(clock.estimateMs()).isEqualTo(START + 2 * LogClock.MAX_STEP.toMillis());
    clock.observe(START + Duration.ofDays(9).toMillis());
    assertThat(clock.estimateMs()).isEqualTo(START + Duration.ofDays(9).toMillis());
  }
}
