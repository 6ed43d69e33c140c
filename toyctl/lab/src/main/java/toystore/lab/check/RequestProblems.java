package toystore.lab.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Records when requests failed or took long, so that a report can attribute these problems to
 * faults.
 */
public final class RequestProblems {
  /**
   * If a client waits longer than this for the outcome of a request, the wait is recorded as a
   * problem.
   */
  public static final Duration LONG_WAIT = Duration.ofSeconds(1);

  /** The kind of problem. */
  public enum Kind {
    /** The front end answered with status 503. */
    UNAVAILABLE,
    /** The client received no response, because of a timeout or a failed connection. */
    UNANSWERED,
    /** The client waited for longer than {@link #LONG_WAIT}, including all its retries. */
    LONG_WAIT
  }

  /** One problem. The times are values of {@link System#nanoTime}. */
  public record Problem(Kind kind, long beginNanos, long endNanos) {}

  private final List<Problem> problems = new ArrayList<>();

  /** Records a problem of a request that began at the given time and ended just now. */
  void add(Kind kind, long beginNanos) {
    add(new Problem(kind, beginNanos, System.nanoTime()));
  }

  /**
   * Records a long wait if more than {@link #LONG_WAIT} has passed since the given time. A client
   * calls this method when it has received the outcome of a request.
   */
  void completed(long beginNanos) {
    long now = System.nanoTime();
    if (now - beginNanos > LONG_WAIT.toNanos()) {
      add(new Problem(Kind.LONG_WAIT, beginNanos, now));
    }
  }

  private synchronized void add(Problem problem) {
    problems.add(problem);
  }

  /** Returns all problems so far, in the order in which the requests ended. */
  public synchronized List<Problem> all() {
    return List.copyOf(problems);
  }
}
