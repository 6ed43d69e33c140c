package toystore.tests.support.simulation;

import java.util.concurrent.ThreadFactory;

/**
 * Replaces {@link Thread.Builder} in a {@link Simulation}, and creates threads that the simulation
 * schedules. It has only the methods that the simulated classes call.
 */
public final class SimulatedThreadBuilder {
  private String name = "";

  public SimulatedThreadBuilder daemon() {
    return this;
  }

  public SimulatedThreadBuilder name(String newName) {
    name = newName;
    return this;
  }

  public Thread unstarted(Runnable body) {
    return Simulation.current().unstarted(name, body);
  }

  public Thread start(Runnable body) {
    Thread thread = unstarted(body);
    thread.start();
    return thread;
  }

  public ThreadFactory factory() {
    return this::unstarted;
  }
}
