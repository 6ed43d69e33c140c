package toystore.rehearsal;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.RehearsalState.Phase;

/**
 * Decides whether one rehearsal continues, pauses or ends, after each check of whether it disturbs
 * the real store. A rehearsal is a simulated sale against temporary copies of the nodes, which
 * warms up their JVMs.
 */
final class RehearsalRun {
  /**
   * The longest pause, after which the rehearsal is given up. There is a limit because the idle
   * copies of the nodes still use heap and a little CPU time during a pause. The limit is not
   * shorter because starting the copies again would take seconds, and would need heap too.
   */
  static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

  /**
   * The number of successful requests after which a rehearsal ends. This many requests are enough
   * to warm up the code. Without the limit, a fast machine would run many more requests, and the
   * copies of the nodes would need more disk space and heap.
   */
  static final long MOST_REQUESTS = 100_000;

  /**
   * The simulated sale: the temporary copies of the nodes, and the buyers that send them requests.
   */
  interface Sale extends AutoCloseable {
    long requests();

    /** Returns the reason why the sale has failed, or null if it has not failed. */
    @Nullable String failure();

    @Override
    void close();
  }

  private final String node;
  private final Duration length;
  private final Duration available;
  private final LongSupplier clock;
  private final long begunAt;
  private final RehearsalPace pace;
  private String lastReason = "";

  /**
   * Creates a run that begins now.
   *
   * @param length the desired duration, excluding pauses
   * @param available the longest duration, including pauses
   * @param clock a monotonic clock in nanoseconds
   */
  RehearsalRun(String node, Duration length, Duration available, LongSupplier clock) {
    this.node = node;
    this.length = length;
    this.available = available;
    this.clock = clock;
    this.begunAt = clock.getAsLong();
    this.pace = new RehearsalPace(clock);
  }

  /**
   * Returns whether the buyer with this zero-based index may send a request now. Any thread may
   * call this method.
   */
  boolean allows(int buyer) {
    return pace.allows(buyer);
  }

  RehearsalState after(@Nullable Objection objection, Sale sale) {
    pace.checked(objection);
    String failure = sale.failure();
    if (failure != null) {
      return state(Phase.GIVEN_UP, failure, sale);
    }
    if (objection != null) {
      lastReason = objection.reason();
      if (objection.kind() == Objection.Kind.FINAL || pace.paused().compareTo(LONGEST_PAUSE) >= 0) {
        return state(Phase.GIVEN_UP, lastReason, sale);
      }
    }
    boolean timeIsUp = clock.getAsLong() - begunAt >= available.toNanos();
    if (!timeIsUp && pace.activeTime().compareTo(length) < 0 && sale.requests() < MOST_REQUESTS) {
      return objection == null
          ? state(Phase.RUNNING, null, sale)
          : state(Phase.PAUSED, lastReason, sale);
    }
    if (timeIsUp
        && pace.activeTime().compareTo(available.dividedBy(3)) < 0
        && !lastReason.isEmpty()) {
      return state(Phase.GIVEN_UP, lastReason, sale);
    }
    return sale.requests() == 0
        ? state(Phase.GIVEN_UP, "the throwaway store has not started in time", sale)
        : state(Phase.FINISHED, null, sale);
  }

  private RehearsalState state(Phase phase, @Nullable String reason, Sale sale) {
    return new RehearsalState(node, phase, reason, sale.requests(), pace.activeTime().toSeconds());
  }
}
