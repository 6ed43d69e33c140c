package toystore.lab.report;

/**
 * Chooses the length of the steps (time buckets) into which a chart divides its time axis. The
 * length is always a round number of milliseconds, such as 20, 50 or 100.
 */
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
   * Returns the length of one step of a chart, in milliseconds.
   *
   * <p>Normally, a step is at most half as long as {@code gapMs}. A period of {@code gapMs} without
   * purchases then contains at least one empty step, and is visible in the chart. If the chart
   * would need more than {@link #MAX_STEPS} such steps, this method returns a longer step.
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
