package toystore.client.internal;

import java.time.Duration;

/** The deadline of a call with all its retries, on the clock of {@link System#nanoTime}. */
public record TimeLimit(long endNanos) {
  public static TimeLimit of(Duration length) {
    return new TimeLimit(System.nanoTime() + length.toNanos());
  }

  /** Returns the remaining time, or zero if the deadline has passed. */
  public Duration left() {
    return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
  }

  /** Returns the remaining time as the timeout of a request, which is at least a millisecond. */
  public Duration forRequest() {
    return Duration.ofNanos(Math.max(1_000_000, endNanos - System.nanoTime()));
  }

  /** Returns the given time or {@link #forRequest}, whichever is shorter. */
  public Duration atMost(Duration longest) {
    Duration left = forRequest();
    return left.compareTo(longest) < 0 ? left : longest;
  }
}
