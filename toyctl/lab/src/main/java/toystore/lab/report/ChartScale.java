package toystore.lab.report;

/** Chooses a round length for the steps (time buckets) into which a chart divides its time axis. */
public final class ChartScale {
  private static final int MAX_STEPS = 700;

  private ChartScale() {}

  /**
   * Returns the smallest round number (1, 2 or 5 times a power of ten) that is not below the value.
   */
  private static double roundUp(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    return value <= power
        ? power
        : value <= 2 * power ? 2 * power : value <= 5 * power ? 5 * power : 10 * power;
  }

  /**
   * Returns the largest round number (1, 2 or 5 times a power of ten) that is not above the value.
   */
  private static double roundDown(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    return value >= 5 * power ? 5 * power : value >= 2 * power ? 2 * power : power;
  }

  /**
   * Returns the length of one step of a chart, in milliseconds. A step is at most half as long as
   * {@code gapMs}, so such a gap covers at least one whole step and is visible. A long chart may
   * get longer steps, because a chart has at most {@link #MAX_STEPS} steps.
   *
   * @param chartMs the length of the period that the chart shows
   * @param gapMs the length of the shortest period without purchases that the chart should make
   *     visible
   */
  public static long stepMs(long chartMs, double gapMs) {
    double fitting = roundDown(Math.max(1, gapMs / 2));
    return (long) Math.max(fitting, roundUp(Math.max(1, (double) chartMs / MAX_STEPS)));
  }
}
