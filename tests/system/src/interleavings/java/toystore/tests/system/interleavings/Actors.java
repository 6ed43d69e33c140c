package toystore.tests.system.interleavings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs the threads of a scenario, and detects lost wake-ups. */
public final class Actors {
  /** The work of one thread. */
  @FunctionalInterface
  public interface Actor {
    void act() throws Exception;
  }

  /**
   * A limit on the clock of Fray, which does not depend on the speed of the machine. This clock
   * jumps to the next timer only if all threads wait. The scenarios have much longer timeouts and
   * heartbeat intervals, so no timer hides a lost wake-up.
   */
  private static final Duration LIMIT = Duration.ofMillis(900);

  private Actors() {}

  /** Runs each actor on its own thread, and returns when all actors have ended. */
  public static void race(Actor... actors) throws InterruptedException {
    Thread watchdog = Thread.ofPlatform().name("watchdog").start(Actors::failAfterLimit);
    List<Thread> threads = new ArrayList<>();
    for (Actor actor : actors) {
      threads.add(start("actor-" + threads.size(), actor));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    watchdog.interrupt();
  }

  /** Starts a thread without a limit on its time. */
  public static Thread start(String name, Actor actor) {
    return Thread.ofPlatform()
        .name(name)
        .start(
            () -> {
              try {
                actor.act();
              } catch (Exception e) {
                throw new AssertionError(name + " has failed: " + e, e);
              }
            });
  }

  private static void failAfterLimit() {
    try {
      Thread.sleep(LIMIT);
    } catch (InterruptedException e) {
      // All actors have ended.
      return;
    }
    throw new AssertionError("an actor still waits although all threads are idle" + stacks());
  }

  private static String stacks() {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces()
        .forEach(
            (thread, stack) ->
                Arrays.stream(stack)
                    .filter(frame -> frame.getClassName().startsWith("toystore."))
                    .filter(frame -> !frame.getClassName().startsWith("toystore.tests."))
                    .limit(2)
                    .forEach(frame -> text.append("\n  " + thread.getName() + " in " + frame)));
    return text.toString();
  }
}
