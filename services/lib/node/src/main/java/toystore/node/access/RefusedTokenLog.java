package toystore.node.access;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Logs requests whose access token was refused. The number of lines per minute is limited, so that
 * strangers cannot fill the node's log file. A line never contains the token, which may be a valid
 * token with a typing error. It never contains the path either, which may include the code of a
 * ticket. Thread-safe.
 */
final class RefusedTokenLog {
  private static final int LINES_PER_PERIOD = 10;
  private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();
  private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F.:]{2,45}");

  private final Consumer<String> log;
  private final LongSupplier clock;
  private long periodEnd;
  private int lines;
  private long omitted;

  /**
   * @param clock a monotonic clock in nanoseconds
   */
  RefusedTokenLog(Consumer<String> log, LongSupplier clock) {
    this.log = log;
    this.clock = clock;
    this.periodEnd = clock.getAsLong();
  }

  /**
   * Logs one refusal, or only counts it if the limit for this minute is reached.
   *
   * @param why what is wrong with the token
   * @param forwardedFor the header X-Forwarded-For, to which a proxy appends the address of its
   *     client
   */
  synchronized void refused(String why, String peer, String forwardedFor) {
    long now = clock.getAsLong();
    if (now - periodEnd >= 0) {
      periodEnd = now + PERIOD_NANOS;
      lines = 0;
    }
    if (lines == LINES_PER_PERIOD) {
      omitted++;
      return;
    }
    lines++;
    String client = forwardedFor.substring(forwardedFor.lastIndexOf(',') + 1).strip();
    log.accept(
        "refused a request from "
            + peer
            + (ADDRESS.matcher(client).matches() ? " (forwarded for " + client + ")" : "")
            + ": "
            + why
            + (omitted > 0 ? "; refusals without a line before this one: " + omitted : "")
            + (lines == LINES_PER_PERIOD ? "; further refusals in this minute get no line" : ""));
    omitted = 0;
  }
}
