package toystore.tests.support.simulation;

import java.util.HashMap;
import java.util.Map;

/** Determines how long an fsync takes on each machine of a {@link Simulation}. */
public final class DiskConditions {
  private static final long DEFAULT_NANOS = 100_000;

  private final Map<Integer, Long> maxNanos = new HashMap<>();

  /** Makes each later fsync on the given machine take a random time of up to {@code nanos}. */
  public void setMaxSyncNanos(int machine, long nanos) {
    maxNanos.put(machine, nanos);
  }

  /**
   * Blocks the calling thread for the simulated duration of one fsync on the machine of the
   * thread's process.
   */
  void awaitSync(Simulation simulation) {
    SimulatedProcess process = simulation.runningProcess();
    long max = maxNanos.getOrDefault(process.machine, DEFAULT_NANOS);
    simulation.sleepUninterruptibly(1 + (long) (simulation.random().nextDouble() * max));
  }
}
