package toystore.toyctl.cluster.process;

import java.time.Duration;

/**
 * Decides how long the supervisor waits before it restarts a node whose process has ended. The
 * delay doubles with each failure, up to a limit. The supervisor never gives up, because even a
 * long-lasting cause can go away without notice: a full disk gets free space again, or another
 * program frees a port.
 */
final class RestartPolicy {
  static final Duration FIRST_DELAY = Duration.ofMillis(200);
  static final Duration MAX_DELAY = Duration.ofSeconds(30);

  /** If a process has run for this long when it ends, the delay is reset. */
  static final Duration STABLE = Duration.ofMinutes(1);

  private Duration nextDelay = FIRST_DELAY;

  /**
   * Returns the delay before the restart of a node whose process has ended.
   *
   * @param ran how long the process ran
   */
  Duration ended(Duration ran) {
    if (ran.compareTo(STABLE) >= 0) {
      reset();
    }
    Duration delay = nextDelay;
    Duration doubled = delay.multipliedBy(2);
    nextDelay = doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
    return delay;
  }

  /** Forgets all failures. The supervisor calls this method after a user has started the node. */
  void reset() {
    nextDelay = FIRST_DELAY;
  }
}
