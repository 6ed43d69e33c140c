package toystore.tests.support.simulation;

import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * A small concurrent program that a {@link Simulation} runs with different interleavings of its
 * threads, to find races. Each run uses a new instance of the scenario. A run fails if any thread
 * throws an exception, or if a thread never ends.
 */
public abstract class RaceScenario implements LongFunction<Simulation> {
  /** The work of one thread. */
  @FunctionalInterface
  public interface Actor {
    void act() throws Exception;
  }

  /**
   * The simulated time within which all actors of a {@link #race} must end.
   *
   * <p>The limit is much shorter than the timeouts and heartbeat intervals in the scenarios. A lost
   * wake-up therefore makes the run fail. With a longer limit, a timeout or heartbeat could wake
   * the stuck thread and hide the bug.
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

  /**
   * Runs each actor on its own thread, and returns when all actors have ended. The run fails if
   * this takes longer than {@code LIMIT_NANOS}.
   */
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

  /**
   * Runs an actor on a new thread. Unlike {@link #race}, this method does not wait for the actor,
   * and sets no time limit.
   */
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

  /**
   * Fails the current run if the condition is false. The failure is also reported directly to the
   * simulation, so the run fails even if the caller catches the {@link AssertionError}.
   */
  public static void check(boolean condition, String finding) {
    if (!condition) {
      AssertionError error = new AssertionError(finding);
      Simulation.current().fail(error);
      throw error;
    }
  }
}
