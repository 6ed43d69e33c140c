package toystore.catalog.times;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NextOpeningTest {
  private static final long OPENS_MS = 1_000_000;

  private final AtomicLong entries = new AtomicLong();
  private final NextOpening next =
      new NextOpening(
          upTo -> upTo >= OPENS_MS ? OptionalLong.of(OPENS_MS) : OptionalLong.empty(),
          entries::get,
          Duration.ofMinutes(10));

  @Test
  @DisplayName("There is time for a rehearsal only shortly before an opening, while nothing sells")
  void onlyNearAndIdle() {
    assertThat(next.idleMs(OPENS_MS - 700_000)).isZero();
    assertThat(next.idleMs(OPENS_MS - 600_000)).isEqualTo(600_000);

    entries.addAndGet(100);
    assertThat(next.idleMs(OPENS_MS - 597_000)).isZero();
    assertThat(next.idleMs(OPENS_MS - 596_900)).as("for a second front end").isZero();
    assertThat(next.untilMs(OPENS_MS - 596_900)).as("for a paused rehearsal").isEqualTo(596_900);

    entries.addAndGet(5);
    assertThat(next.idleMs(OPENS_MS - 594_000)).isEqualTo(594_000);
    assertThat(next.idleMs(OPENS_MS + 1)).isZero();
  }
}
