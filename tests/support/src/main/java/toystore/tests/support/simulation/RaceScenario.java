package toystore.tests.support.simulation;

import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * A small program whose threads a {@link Simulation} interleaves. Each interleaving has a new
 * object of the scenario. An exception on any thread is a finding, and so is a thread that never
 * ends.
 */
public abstract class RaceScenario implements LongFunction<Simulation> {
  /** The work of one thread. */
  @FunctionalInterface
  public interface Actor {
    void act() throws Exception;
  }

  /**
   * A limit on the virtual clock. The scenarios have much longer timeouts and heartbeat intervals,
   * so no timer hides a lost wake-up.
   */
  private static final long LIMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  /**
   * Runs the program once.
   *
   * @param random chooses among the variants of the scenario
   */
  protected abstract void run(Random random) throws Exception;

  @Override
  public final Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    Random random = simulation.random();
    simulation.preempt(1 + random.nextInt(1000));
    simulation.returnEarly(random.nextInt(900));
    simulation.network().setLatency(1L << random.nextInt(18), 0);
    start(simulation.newProcess(1), "scenario", () -> run(random));
    simulation.runUntilThreadsEnd();
    return simulation;
  }

  /** Runs each actor on its own thread, and returns when all actors have ended. */
  protected static void race(Actor... actors) throws InterruptedException {
    Simulation.Event limit =
        Simulation.current().after(LIMIT_NANOS, null, () -> check(false, "an actor still waits"));
    CountDownLatch running = new CountDownLatch(actors.length);
    for (Actor actor : actors) {
      start(
          "an actor",
          () -> {
            actor.act();
            running.countDown();
          });
    }
    running.await();
    limit.cancel();
  }

  /** Starts a thread without a limit on its time. */
  protected static void start(String name, Actor actor) {
    start(Simulation.current().runningProcess(), name, actor);
  }

  private static void start(SimulatedProcess process, String name, Actor actor) {
    Simulation.current()
        .start(
            process,
            name,
            () -> {
              try {
                actor.act();
              } catch (Exception e) {
                throw new AssertionError(name + " has failed: " + e, e);
              }
            });
  }

  /** Fails the interleaving unless the condition is true, even if the caller catches all errors. */
  public static void check(boolean condition, String finding) {
    if (!condition) {
      AssertionError error = new AssertionError(finding);
      Simulation.current().fail(error);
      throw error;
    }
  }
}
