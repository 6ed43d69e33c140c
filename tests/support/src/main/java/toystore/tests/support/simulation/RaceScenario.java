package toystore.tests.system.interleavings;

import java.util.Random;

/**
 * A small program whose threads Fray interleaves. Each interleaving has a new object of the
 * scenario. An exception on any thread is a finding, and so is a thread that never ends.
 */
public interface RaceScenario {
  /**
   * Runs the program once.
   *
   * @param random chooses among the variants of the scenario
   */
  void run(Random random) throws Exception;

  /** Fails the interleaving unless the condition is true. */
  static void check(boolean condition, String finding) {
    if (!condition) {
      throw new AssertionError(finding);
    }
  }
}
