package toystore.tests.support.simulation;

import java.util.HashMap;
import java.util.Map;

/** How long syncs take on each machine. */
public final class DiskConditions {
  private static final long DEFAULT_NANOS = 100_000;

  private final Map<Integer, Long> maxNanos = new HashMap<>();

  /** Makes each later sync on this machine take up to this time. */
  public void setMaxSyncNanos(int machine, long nanos) {
    maxNanos.put(machine, nanos);
  }

  /** Waits as long as a sync of the running process takes. */
  void awaitSync(Simulation simulation) {
    SimulatedProcess process = simulation.runningProcess();
    long max = maxNanos.getOrDefault(process.machine, DEFAULT_NANOS);
    simulation.sleepUninterruptibly(1 + (long) (simulation.random().nextDouble() * max));
  }
}
