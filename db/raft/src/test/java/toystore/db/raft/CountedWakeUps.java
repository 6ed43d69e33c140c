package toystore.db.raft;

import toystore.tests.support.simulation.Simulation;

/** Counts how often a simulated member wakes the thread of its election timer. */
public final class CountedWakeUps {
  /** The name of the counter in {@link Simulation#totals}. */
  public static final String NAME = "election timer woken";

  private CountedWakeUps() {}

  static void wake(ElectionTimer timer) {
    Simulation.current().trace(NAME, 0);
    timer.wake();
  }
}
