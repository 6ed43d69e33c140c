package toystore.client.internal;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the retries of one operation, which moves on to the next front end after each failure.
 */
final class Retries {
  /**
   * The time limit of one attempt if there are several front ends. After this time, the next front
   * end gets the request, because the current front end might hang.
   */
  private static final Duration MAX_ATTEMPT = Duration.ofSeconds(3);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  private final ApiHttpClient http;
  private final int frontEnds;
  private final TimeLimit deadline;
  private Duration pause = FIRST_PAUSE;
  private int failures;
  private TimeLimit notBefore = TimeLimit.of(Duration.ZERO);
  private StoreResult.@Nullable Refused<?> lastAnswer;

  Retries(ApiHttpClient http, int frontEnds, Duration limit) {
    this.http = http;
    this.frontEnds = frontEnds;
    this.deadline = TimeLimit.of(limit);
  }

  /** Returns the time limit of the next attempt. */
  Duration nextAttempt() {
    return frontEnds == 1 ? deadline.forRequest() : deadline.atMost(MAX_ATTEMPT);
  }

  /**
   * Waits before the next attempt. The attempts run in rounds, and each round tries every front end
   * once, without waiting in between. After a round has failed, this method waits for a random
   * time, so that the clients of a store that was down do not all return together. The wait grows
   * with each round, and is at least as long as any front end has requested with Retry-After.
   *
   * @return false if the client is closed, or if the deadline passes before another attempt may
   *     begin
   */
  boolean pause(StoreResult.Failed<?> failure) throws InterruptedException {
    keepLastAnswer(failure);
    failures++;
    Duration requested =
        failure instanceof StoreResult.Refused<?> refused ? refused.retryAfter() : null;
    if (requested != null && requested.compareTo(notBefore.left()) > 0) {
      notBefore = TimeLimit.of(requested);
    }
    Duration wait = failures % frontEnds == 0 ? nextPause() : Duration.ZERO;
    return wait.compareTo(deadline.left()) < 0 && !http.isClosedWithin(wait);
  }

  /**
   * Remembers the store's last error response, and attaches it to a later failure that has no
   * response. The final attempt may have too little time to get an answer, and its timeout must not
   * hide the earlier error.
   */
  private void keepLastAnswer(StoreResult.Failed<?> failure) {
    if (failure instanceof StoreResult.Refused<?> refused) {
      lastAnswer = refused;
    } else if (lastAnswer != null && failure instanceof StoreResult.Unanswered<?> unanswered) {
      unanswered.cause().addSuppressed(new StoreResult.Unanswered.LastAnswer(lastAnswer));
    }
  }

  private Duration nextPause() {
    long half = pause.toNanos() / 2;
    pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : MAX_PAUSE;
    return notBefore.left().plusNanos(half + ThreadLocalRandom.current().nextLong(half));
  }
}
