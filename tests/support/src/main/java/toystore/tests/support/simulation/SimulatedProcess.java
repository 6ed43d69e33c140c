package toystore.tests.support.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * A process in a {@link Simulation}: the threads, sockets and the clock that end together. A
 * process runs on a machine, which may start another process after this one has ended.
 */
public final class SimulatedProcess {
  final int machine;
  final Thread.Builder threads;

  /** The tasks that became ready while this process was suspended. */
  final List<Runnable> suspendedTasks = new ArrayList<>();

  final List<SimulatedSocket> sockets = new ArrayList<>();
  long clockOffset;
  boolean alive = true;
  boolean suspended;

  SimulatedProcess(Simulation simulation, int machine) {
    this.machine = machine;
    this.threads = VirtualThreads.builder(task -> simulation.ready(this, task));
  }

  /** Whether this process runs. A process that was killed never runs again. */
  public boolean isAlive() {
    return alive;
  }
}
