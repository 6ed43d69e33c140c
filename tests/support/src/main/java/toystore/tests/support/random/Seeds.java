package toystore.tests.support.random;

import java.util.Random;

/**
 * Provides the seed of a randomized test and prints it, so that a developer can repeat the run with
 * {@code -Dseed}.
 */
public final class Seeds {
  private Seeds() {}

  /**
   * Prints and returns the value of the system property {@code seed}, or a new seed if the property
   * is not set.
   */
  public static long printed() {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("seed " + seed);
    return seed;
  }

  public static Random random() {
    return new Random(printed());
  }
}
