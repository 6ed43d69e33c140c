package toystore.db.raft.simulation;

import java.util.function.LongFunction;
import toystore.tests.support.simulation.Simulation;

/** A world in which a simulated thread initializes a class that accesses shared data many times. */
public final class InitializationWorld implements LongFunction<Simulation> {
  private static final class Slow {
    static int accesses;

    static {
      for (int i = 0; i < 1_000; i++) {
        accesses++;
      }
    }
  }

  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    simulation.preempt(1_000);
    simulation.start(
        simulation.newProcess(1),
        "main",
        () -> {
          if (Slow.accesses == 1_000) {
            simulation.end();
          }
        });
    simulation.run();
    return simulation;
  }
}
