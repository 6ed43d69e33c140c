package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ServingPriorityTest {
  private static final int ID = 3;
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final ServingPriority priority = new ServingPriority(ID, Duration.ofSeconds(3));

  @Test
  @DisplayName("A leader keeps its priority after a short failure, and a follower has to wait")
  void shortFailureDoesNotMoveLeadership() {
    priority.report(false, 0);
    assertThat(priority.wanted(true, SECOND)).isEqualTo(ID);
    assertThat(priority.wanted(false, SECOND)).isZero();

    priority.report(true, SECOND);

    assertThat(priority.wanted(true, 2 * SECOND)).isEqualTo(ID);
    assertThat(priority.wanted(false, 2 * SECOND)).isZero();
    assertThat(priority.wanted(false, 4 * SECOND)).isEqualTo(ID);
  }

  @Test
  @DisplayName("A leader that cannot serve clients for a long time gives up its priority")
  void longFailureMovesLeadership() {
    priority.report(false, 0);

    assertThat(priority.wanted(true, 8 * SECOND)).isEqualTo(ID);
    assertThat(priority.wanted(true, 9 * SECOND)).isZero();
  }
}
