package toystore.db.raft.recovery;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.random.Seeds;

/**
 * Tests the vote and the log of a member on a simulated disk that loses power and fails. The system
 * property {@code raft.power-losses} sets the number of power losses.
 */
class PowerLossTest {
  private static final int POWER_LOSSES = Integer.getInteger("raft.power-losses", 3_000);
  private static final int FEW_POWER_LOSSES = 200;
  private static final int STEPS = 100;

  private int powerLosses;

  // Published bugs that this test would find:
  // - The directory is not synced after a log file was renamed, so the file can disappear.
  //   https://github.com/etcd-io/etcd/issues/6368
  // - After a power loss, the disk contains a later write but not an earlier one, and the member
  //   does not start.
  //   https://github.com/etcd-io/etcd/issues/6378
  @Test
  @DisplayName("After a power loss at any time, a member starts and has forgotten nothing")
  void memberStartsAfterAPowerLoss() throws IOException {
    losePower(FEW_POWER_LOSSES);
  }

  @Test
  @Tag("slow")
  @DisplayName("A member also forgets nothing in thousands of power losses")
  void memberStartsAfterManyPowerLosses() throws IOException {
    losePower(POWER_LOSSES);
  }

  private void losePower(int times) throws IOException {
    Random random = Seeds.random();
    while (powerLosses < times) {
      LogWorkload member = new LogWorkload(new SimulatedDisk(), random);
      for (int step = 0; step < STEPS; step++) {
        losePowerDuring(member, member.disk, random, member::step);
      }
    }
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  /** Runs a step of a member, and checks which files a power loss during this step would leave. */
  private void losePowerDuring(LogWorkload member, SimulatedDisk disk, Random random, Step step)
      throws IOException {
    int[] changesLeft = {random.nextInt(random.nextInt(4) == 0 ? 100 : 4)};
    Runnable losePower =
        () -> {
          if (changesLeft[0]-- == 0) {
            startAfterPowerLoss(member, disk.afterPowerLoss(random), random);
          }
        };
    disk.beforeEachChange(losePower);
    step.run();
    disk.beforeEachChange(() -> {});
    if (changesLeft[0] >= 0) {
      changesLeft[0] = 0;
      losePower.run();
    }
  }

  private void startAfterPowerLoss(LogWorkload member, SimulatedDisk left, Random random) {
    powerLosses++;
    try {
      if (random.nextInt(4) == 0) {
        // Power fails again while the member starts.
        losePowerDuring(member, left, random, () -> member.assertNothingForgotten(left));
      } else {
        member.assertNothingForgotten(left);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @DisplayName(
      "Entries that a failed sync has dropped are written again before the member counts them")
  void droppedEntriesAreWrittenAgain() throws IOException {
    Random random = new Random(1);
    LogWorkload member = new LogWorkload(new SimulatedDisk(), random);
    member.append(60);
    member.disk.failSyncsAfter(0);
    assertThatThrownBy(member::sync).isInstanceOf(UncheckedIOException.class);
    member.disk.endFailures();

    member.restart(true);
    member.append(1);
    member.sync();

    for (int i = 0; i < 20; i++) {
      member.assertNothingForgotten(member.disk.afterPowerLoss(random));
    }
  }

  @Test
  @DisplayName("A vote whose directory could not be synced is written again at the next start")
  void droppedVoteIsWrittenAgain() throws IOException {
    Random random = new Random(1);
    LogWorkload member = new LogWorkload(new SimulatedDisk(), random);
    member.append(1);
    member.sync();
    member.disk.failSyncsAfter(1);
    assertThatThrownBy(member::vote).isInstanceOf(UncheckedIOException.class);
    member.disk.endFailures();

    member.restart(true);

    for (int i = 0; i < 20; i++) {
      member.assertNothingForgotten(member.disk.afterPowerLoss(random));
    }
  }
}
