package toystore.toyctl.chaos.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Chooses round numbers for the axes and steps of charts. */
public final class ChartScale {
  private static final int MAX_STEPS = 700;
  private static final int MAX_TIME_TICKS = 8;
  private static final int MAX_HEIGHT_TICKS = 4;

  private ChartScale() {}

  /** A mark on an axis, at a position from 0 (left or bottom) to 1 (right or top). */
  record Tick(double position, String label) {}

  /** The smallest round number (1, 2 or 5 times a power of ten) that is not below the value. */
  static double roundUp(double value) {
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

  /**
   * The marks of a time axis. The unit is minutes if the axis covers at least ten minutes, seconds
   * if it covers at least ten seconds, and otherwise milliseconds.
   */
  static List<Tick> time(long fromMs, long toMs) {
    double length = (double) toMs - fromMs;
    String unit = length >= 600_000 ? "min" : length >= 10_000 ? "s" : "ms";
    double unitMs = length >= 600_000 ? 60_000 : length >= 10_000 ? 1_000 : 1;
    double step = roundUp(length / unitMs / MAX_TIME_TICKS);
    List<Tick> ticks = new ArrayList<>();
    for (double value = Math.ceil(fromMs / unitMs / step) * step;
        value * unitMs < toMs;
        value += step) {
      ticks.add(
          new Tick((value * unitMs - fromMs) / length, String.format("%d %s", (long) value, unit)));
    }
    return ticks;
  }

  /** The end of an axis that begins at 0: a round number that is at least {@code value}. */
  static double end(double value) {
    double step = roundUp(value / MAX_HEIGHT_TICKS);
    return Math.ceil(value / step) * step;
  }

  /** The marks of an axis from 0 to the given {@link #end}. */
  static List<Tick> linear(double end) {
    double step = roundUp(end / MAX_HEIGHT_TICKS);
    int decimals = (int) Math.max(0, -Math.floor(Math.log10(step)));
    List<Tick> ticks = new ArrayList<>();
    for (int i = 0; i <= Math.round(end / step); i++) {
      ticks.add(
          new Tick(i * step / end, String.format(Locale.ROOT, "%,." + decimals + "f", i * step)));
    }
    return ticks;
  }

  /** The position of a latency on a logarithmic axis that begins at 1 ms. */
  static double logarithmic(double ms, double maximumMs) {
    return Math.log10(Math.max(1, ms)) / Math.log10(maximumMs);
  }

  /** The marks of a logarithmic axis, one for each power of ten. */
  static List<Tick> powersOfTen(double maximumMs) {
    List<Tick> ticks = new ArrayList<>();
    for (int ms = 1; ms <= maximumMs; ms *= 10) {
      ticks.add(new Tick(logarithmic(ms, maximumMs), ms < 1000 ? ms + " ms" : ms / 1000 + " s"));
    }
    return ticks;
  }
}
