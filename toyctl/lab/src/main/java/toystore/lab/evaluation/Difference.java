package toystore.lab.evaluation;

import java.util.Locale;
import java.util.stream.IntStream;
import toystore.lab.evaluation.EvaluationPoint.Kind;

/**
 * The difference between the median latency of a measurement and that of a baseline measurement.
 * Both measurements consist of the same number of rounds.
 *
 * @param ratio the median of the measurement divided by the median of the baseline
 * @param clear whether the medians differ by more than 10 % in every round, and always in the same
 *     direction as {@code ratio}
 */
record Difference(double ratio, boolean clear) {
  /**
   * The factor by which two medians must differ for the difference to be clear. Even two stores
   * with the same settings differ a little.
   */
  private static final double MARGIN = 1.1;

  /**
   * Compares the latency of {@code point} with that of {@code base} for one kind of request. JVMs
   * get faster as they warm up. So each round is compared with the same round of the baseline, in
   * which the JVMs had been running equally long.
   */
  static Difference of(EvaluationPoint point, EvaluationPoint base, Kind kind) {
    double ratio = point.latency(kind).p50() / base.latency(kind).p50();
    return new Difference(
        ratio,
        IntStream.range(0, point.roundsMs().size())
            .mapToDouble(round -> point.median(round, kind) / base.median(round, kind))
            .allMatch(inRound -> (ratio > 1 ? inRound : 1 / inRound) > MARGIN));
  }

  boolean clearlyFaster() {
    return clear && ratio < 1;
  }

  String inWords() {
    return String.format(
        Locale.ROOT, "%+d %%%s", Math.round(100 * (ratio - 1)), clear ? "" : " (unclear)");
  }
}
