package toystore.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkDirectionTest {
  @ParameterizedTest
  @CsvSource({"false, PT30S", "true, PT0S"})
  @DisplayName("Only bytes that waited in the cut are late after it, and never within a group")
  void lateAfterACut(boolean withinGroup, Duration late) throws Exception {
    LinkDirection direction = new LinkDirection(1, withinGroup);
    direction.set(LinkConditions.cutWithExtraDelay(Duration.ofSeconds(30)));
    FutureTask<Duration> waiting = new FutureTask<>(direction::awaitOpen);
    Thread writer = Thread.ofPlatform().start(waiting);
    await().until(() -> writer.getState() == Thread.State.WAITING);
    assertThat(direction.drawDelayNanos()).isZero();

    direction.set(LinkConditions.NORMAL);

    assertThat(waiting.get()).isEqualTo(late);
    assertThat(direction.awaitOpen()).isZero();
  }
}
