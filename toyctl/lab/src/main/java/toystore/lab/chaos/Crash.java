package toystore.lab.chaos;

import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.TextTable;

/**
 * One crash. All times are in milliseconds. killedMs counts from the start of the experiment, and
 * the other times count from the kill. A gap is a time during which no client received an
 * acknowledgement.
 *
 * @param lastBefore the time of the last acknowledgement before the longest gap. It can be later
 *     than the kill, because a purchase in progress can still be acknowledged
 * @param elected the time at which another replica reported itself as leader, or null if the killed
 *     node was not the leader
 * @param successor the new leader, or null if the killed node was not the leader
 * @param firstAfter the time of the first acknowledgement after the longest gap
 * @param restarted the time at which the process of the killed node was started again
 * @param caughtUp the time at which the killed node was ready again and had caught up with the
 *     other nodes
 * @param gap the length of the longest gap between the kill and the restart
 * @param slowest the latency of the slowest purchase that was in progress during the crash,
 *     including the node's return
 * @param returnGap the length of the longest gap after the time {@code restarted}
 * @param lastBeforeReturnGap the time of the last acknowledgement before that gap
 */
record Crash(
    int number,
    String node,
    long killedMs,
    double lastBefore,
    @Nullable Double elected,
    @Nullable String successor,
    double firstAfter,
    double restarted,
    double caughtUp,
    double gap,
    double slowest,
    double returnGap,
    double lastBeforeReturnGap) {
  /** The longer one of the gap after the kill and the gap at the return. */
  double longestGap() {
    return Math.max(gap, returnGap);
  }

  double lastBeforeLongestGap() {
    return returnGap > gap ? lastBeforeReturnGap : lastBefore;
  }

  /** The length of the longest gap, and when it came. */
  String longestGapInWords() {
    String when = returnGap > gap ? "at the return" : "after the kill";
    return round(longestGap()) + " ms, " + when + " of " + node;
  }

  TextTable row(TextTable table) {
    return table.row(
        number,
        node,
        round(lastBefore),
        elected == null ? null : round(elected),
        successor,
        round(firstAfter),
        round(gap),
        round(slowest),
        round(restarted),
        round(caughtUp),
        round(returnGap));
  }

  private static long round(double ms) {
    return Math.round(ms);
  }
}
