package toystore.db.raft.simulation;

import static toystore.tests.support.simulation.ReplacingLoader.UNCHANGED;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import toystore.tests.support.simulation.Simulation;
import toystore.tests.support.simulation.SimulationLoader;

/** Runs worlds one after another and adds up what has happened in them. */
final class Worlds {
  private static final long REPORT_NANOS = 10_000_000_000L;

  private final Class<? extends World> type;
  private final SimulationLoader loader;
  private final Map<String, Long> totals = new TreeMap<>();
  private final long startedAt = System.nanoTime();
  private long steps;
  private long worlds;
  private long hash;

  /**
   * Creates an empty sum.
   *
   * @param type the kind of worlds to run
   * @param classFiles see {@link SimulationLoader}
   * @param replaced see {@link SimulationLoader}
   */
  Worlds(Class<? extends World> type, ClassLoader classFiles, Map<String, String> replaced) {
    this.type = type;
    loader = new SimulationLoader(classFiles, List.of("toystore.db."), replaced, false);
  }

  /** Runs the world of this seed. An error names the seed. */
  Simulation run(long seed) {
    return loader.run(type, seed);
  }

  void runNext(long seed) {
    Simulation world = run(seed);
    steps += world.steps();
    worlds++;
    hash = 31 * hash + world.hash();
    world.totals().forEach((what, count) -> totals.merge(what, count, Long::sum));
  }

  long nanos() {
    return System.nanoTime() - startedAt;
  }

  /** The processor time of this thread, which runs the whole simulation. */
  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  @Override
  public String toString() {
    return "%,d steps in %,d worlds in %d s (%d s of processor time), hash %x: %s"
        .formatted(
            steps, worlds, nanos() / 1_000_000_000, processorNanos() / 1_000_000_000, hash, totals);
  }

  /** Runs worlds with successive seeds until this number of steps is reached. */
  void run(long firstSeed, long maxSteps) {
    long nextReport = 0;
    for (long seed = firstSeed; steps < maxSteps; seed++) {
      try {
        runNext(seed);
      } catch (AssertionError e) {
        System.out.println(Simulation.current().journal());
        throw e;
      }
      if (nanos() > nextReport || steps >= maxSteps) {
        System.out.println("worlds " + firstSeed + " to " + seed + ": " + this);
        nextReport = nanos() + REPORT_NANOS;
      }
    }
  }

  /**
   * Runs worlds until one fails.
   *
   * @param arguments the first seed, the number of steps after which to stop, and optionally a
   *     replacement: the full name of a method, and the class that has a wrong version of it
   */
  public static void main(String[] arguments) {
    new Worlds(
            World.class,
            UNCHANGED,
            arguments.length < 4 ? Map.of() : Map.of(arguments[2], arguments[3]))
        .run(Long.parseLong(arguments[0]), Long.parseLong(arguments[1]));
  }
}
