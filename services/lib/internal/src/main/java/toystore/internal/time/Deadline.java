package toystore.internal.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The time by which an operation must end, including all its retries.
 *
 * @param nanoTime the time by which the operation must end, on the clock of {@link System#nanoTime}
 * @param length the whole time that the operation may take
 */
public record Deadline(long nanoTime, Duration length) {
  private static final Duration SHORTEST = Duration.ofMillis(1);

  public static Deadline in(Duration length) {
    return new Deadline(System.nanoTime() + length.toNanos(), length);
  }

  /** Returns the time until the deadline, or zero if the deadline has passed. */
  public Duration left() {
    return Duration.ofNanos(Math.max(0, nanoTime - System.nanoTime()));
  }

  public boolean passed() {
    return nanoTime - System.nanoTime() <= 0;
  }

  /**
   * Returns the time limit for a call that must end by the deadline: the remaining time, but at
   * least one millisecond.
   */
  public Duration timeLimit() {
    Duration left = left();
    return left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
  }

  /** Returns the given time or {@link #timeLimit}, whichever is shorter. */
  public Duration atMost(Duration longest) {
    Duration left = timeLimit();
    return left.compareTo(longest) < 0 ? left : longest;
  }

  /** Sleeps for the given time, but not past the deadline. */
  public void pause(Duration pause) throws InterruptedException {
    long nanos = Math.max(0, atMost(pause).toNanos());
    Thread.sleep(nanos / 1_000_000, (int) (nanos % 1_000_000));
  }

  /** Formats the whole time allowed for the operation for use in a message, such as "10 s". */
  public String inWords() {
    long millis = length.toMillis();
    return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
  }

  /**
   * Waits until a future completes or the deadline passes. This method can return up to 20 ms after
   * the deadline.
   *
   * <p>When a virtual thread waits with a time limit, the JVM sets a timer and cancels it, which
   * costs two thread switches. Each purchase waits four times. Therefore this method waits without
   * a timer, and a single thread ends all waits whose deadline has passed.
   *
   * @throws TimeoutException if the deadline passes before the future completes; the future itself
   *     is not changed
   */
  public <T> T await(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.isDone() ? future.get() : OverdueWaits.await(future, this);
  }
}
