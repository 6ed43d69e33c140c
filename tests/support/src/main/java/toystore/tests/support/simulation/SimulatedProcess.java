package toystore.tests.support.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * A process in a {@link Simulation}. It has its own threads, sockets and clock, which all end when
 * the process is killed. A process runs on a simulated machine, which may start another process
 * afterwards.
 */
public final class SimulatedProcess {
  final int machine;
  final Thread.Builder threads;

  /**
   * The threads that are ready to run but must wait because this process is suspended. Each element
   * is a task that resumes one virtual thread. The simulation schedules these tasks when the
   * suspension ends.
   */
  final List<Runnable> suspendedTasks = new ArrayList<>();

  final List<SimulatedSocket> sockets = new ArrayList<>();
  long clockOffset;
  boolean alive = true;
  boolean suspended;

  SimulatedProcess(Simulation simulation, int machine) {
    this.machine = machine;
    this.threads = VirtualThreads.builder(task -> simulation.ready(this, task));
  }

  /**
   * Returns whether this process has not been killed. A process that was killed never runs again.
   */
  public boolean isAlive() {
    return alive;
  }
}
