package toystore.lab.chaos;

import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.TextTable;

/**
 * The measurements of one crash, in which a node is killed and then restarted. All times are in
 * milliseconds. {@code killedMs} is measured from the start of the experiment, and the other times
 * from the kill.
 *
 * <p>A <em>gap</em> is a period during which no client received an acknowledgement. A crash records
 * two gaps. The <em>kill gap</em> is the longest gap between the kill and the restart, and the
 * <em>return gap</em> is the longest gap after the restart.
 *
 * @param lastBefore the time of the last acknowledgement before the kill gap. It can be later than
 *     the kill, because a purchase in progress can still be acknowledged
 * @param elected the time at which another replica reported itself as leader, or null if the killed
 *     node was not the leader
 * @param successor the new leader, or null if the killed node was not the leader
 * @param firstAfter the time of the first acknowledgement after the kill gap
 * @param restarted the time at which the process of the killed node was started again
 * @param caughtUp the time at which the killed node was ready again and had caught up with the
 *     other nodes
 * @param gap the length of the kill gap
 * @param slowest the latency of the slowest purchase that was in progress at any time from the kill
 *     until the restarted node had caught up and the load was steady again
 * @param returnGap the length of the return gap
 * @param lastBeforeReturnGap the time of the last acknowledgement before the return gap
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
  /** Returns the length of the kill gap or of the return gap, whichever is longer. */
  double longestGap() {
    return Math.max(gap, returnGap);
  }

  double lastBeforeLongestGap() {
    return returnGap > gap ? lastBeforeReturnGap : lastBefore;
  }

  /** Describes the longest gap: its length, and whether it followed the kill or the restart. */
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
