package toystore.tests.support.random;

import java.util.Random;

/** Gives a random test its seed, and prints it, so that {@code -Dseed} can repeat the run. */
public final class Seeds {
  private Seeds() {}

  /** The value of the property {@code seed}, or a new seed if it has none. */
  public static long printed() {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("seed " + seed);
    return seed;
  }

  public static Random random() {
    return new Random(printed());
  }
}
