package toystore.db.log.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CommitStallDetectorTest {
  private final CommitStallDetector detector = new CommitStallDetector(3, () -> 0);

  @Test
  @DisplayName("A leader without submissions is not stalled")
  void idleLeaderIsNotStalled() {
    for (int check = 0; check < 20; check++) {
      assertThat(detector.checkStalled(true)).isFalse();
    }
  }

  @Test
  @DisplayName("A leader that completes a submission between two checks is not stalled")
  void leaderThatCompletesSubmissionsIsNotStalled() {
    detector.commandSubmitted();
    for (int check = 0; check < 20; check++) {
      detector.commandSubmitted();
      detector.commandCompleted();
      assertThat(detector.checkStalled(true)).isFalse();
    }
  }

  @Test
  @DisplayName(
      "A leader that completes no submission for three checks is stalled until it completes one")
  void leaderWithoutProgressIsStalled() {
    assertThat(detector.checkStalled(true)).isFalse();
    detector.commandSubmitted();
    detector.commandSubmitted();
    assertThat(detector.checkStalled(true)).isFalse();
    assertThat(detector.checkStalled(true)).isFalse();
    assertThat(detector.checkStalled(true)).isTrue();
    detector.commandCompleted();
    assertThat(detector.checkStalled(true))
        .as("with one pending and one completed submission")
        .isFalse();
  }

  @Test
  @DisplayName("A leader that cannot commit is not stalled, and gets the full time afterwards")
  void leaderThatCannotCommitIsNotStalled() {
    detector.commandSubmitted();
    for (int check = 0; check < 20; check++) {
      assertThat(detector.checkStalled(false)).isFalse();
    }
    assertThat(detector.checkStalled(true)).isFalse();
    assertThat(detector.checkStalled(true)).isFalse();
    assertThat(detector.checkStalled(true)).isTrue();
  }
}
