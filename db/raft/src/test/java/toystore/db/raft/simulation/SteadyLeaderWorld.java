package toystore.db.raft.simulation;

import java.util.Random;
import toystore.db.raft.CountedWakeUps;
import toystore.tests.support.simulation.Simulation;

/**
 * A leader commits commands without any fault. Its decisions must not wake the threads of the
 * election timers, because waking a thread costs more time than a decision.
 */
public final class SteadyLeaderWorld extends World {
  private static final int COMMANDS = 100;

  /** Longer than the longest election timeout. */
  private static final int STEADY_MS = 1_000;

  @Override
  int drawSize(Random random) {
    return 3;
  }

  @Override
  void causeFaults(Faults faults) throws InterruptedException {
    while (members().stream().noneMatch(m -> m.log() != null && m.log().leads())) {
      Thread.sleep(100);
    }
    Thread.sleep(STEADY_MS);
    long before = wakeUps();
    long enough = history().acknowledged() + COMMANDS;
    while (history().acknowledged() < enough) {
      Thread.sleep(100);
    }
    long during = wakeUps() - before;
    if (during > 0) {
      throw new AssertionError(
          "election timers were woken " + during + " times during " + COMMANDS + " commands");
    }
  }

  private static long wakeUps() {
    return Simulation.current().totals().getOrDefault(CountedWakeUps.NAME, 0L);
  }
}
