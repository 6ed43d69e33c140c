package toystore.db.raft.simulation;

import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import toystore.tests.support.simulation.Simulation;

/**
 * The member with the highest id starts before the others. It must become the leader soon after
 * they listen, and must not wait for an election timeout, which is at least two seconds.
 */
public final class LateMembersWorld implements LongFunction<Simulation> {
  private static final int LATE_MS = 300;
  private static final int LIMIT_MS = 200;

  private final QuietGroup group = new QuietGroup(_ -> "127.0.0.1");

  /** Runs one world. Call this method once for each object. */
  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    simulation.network().setLatency(100_000, 0);
    group.start(simulation, LATE_MS);
    simulation.start(simulation.newProcess(0), "world", this::run);
    simulation.run();
    return simulation;
  }

  private void run() {
    long start = Simulation.current().now();
    group.awaitLeader();
    long millis = TimeUnit.NANOSECONDS.toMillis(Simulation.current().now() - start);
    if (millis > LATE_MS + LIMIT_MS) {
      throw new AssertionError("the group had no leader for " + millis + " ms");
    }
    Simulation.current().end();
  }
}
