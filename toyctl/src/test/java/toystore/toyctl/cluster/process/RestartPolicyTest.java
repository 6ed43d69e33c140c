package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
  private static final Duration SHORT = Duration.ofSeconds(2);

  private final RestartPolicy policy = new RestartPolicy();

  @Test
  @DisplayName("The delay doubles with each failure up to 30 s, and the restarts never end")
  void delayDoublesUpToTheLimit() {
    assertThat(policy.ended(SHORT)).isEqualTo(Duration.ofMillis(200));
    assertThat(policy.ended(SHORT)).isEqualTo(Duration.ofMillis(400));
    assertThat(policy.ended(SHORT)).isEqualTo(Duration.ofMillis(800));
    for (int i = 0; i < 1_000; i++) {
      assertThat(policy.ended(SHORT)).isLessThanOrEqualTo(Duration.ofSeconds(30));
    }
    assertThat(policy.ended(SHORT)).isEqualTo(Duration.ofSeconds(30));
  }

  @Test
  @DisplayName("A process that ran for a minute resets the delay")
  void minuteWithoutFailureResetsTheDelay() {
    for (int i = 0; i < 4; i++) {
      policy.ended(SHORT);
    }

    assertThat(policy.ended(RestartPolicy.STABLE)).isEqualTo(RestartPolicy.FIRST_DELAY);
  }
}
