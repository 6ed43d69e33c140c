package toystore.lab.report;

/** Chooses round numbers for the steps of charts. */
public final class ChartScale {
  private static final int MAX_STEPS = 700;

  private ChartScale() {}

  /** The smallest round number (1, 2 or 5 times a power of ten) that is not below the value. */
  private static double roundUp(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    return value <= power
        ? power
        : value <= 2 * power ? 2 * power : value <= 5 * power ? 5 * power : 10 * power;
  }

  /** The largest round number (1, 2 or 5 times a power of ten) that is not above the value. */
  private static double roundDown(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    return value >= 5 * power ? 5 * power : value >= 2 * power ? 2 * power : power;
  }

  /**
   * A chart divides its time into steps of this length, in milliseconds. The steps are so short
   * that a gap of the given length contains a complete step. In a long chart, the steps can be
   * longer, because the number of steps is limited.
   */
  public static long stepMs(long chartMs, double gapMs) {
    double fitting = roundDown(Math.max(1, gapMs / 2));
    return (long) Math.max(fitting, roundUp(Math.max(1, (double) chartMs / MAX_STEPS)));
  }
}
