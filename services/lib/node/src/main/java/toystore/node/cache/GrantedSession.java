package toystore.node.cache;

/**
 * The catalog's record of one session, which is a front end's unbroken series of leases. It
 * contains the current lease, and counts the invalidations that the front end has not acknowledged.
 */
final class GrantedSession {
  final String url;
  long expiresNanos;

  /** The time at which the oldest unacknowledged invalidation was sent. */
  long unacknowledgedSinceNanos;

  /** The number of invalidations that this session has not acknowledged. */
  int unacknowledged;

  /**
   * Whether the catalog has stopped renewing the lease. Changes still wait for this session until
   * the lease expires.
   */
  boolean ended;

  GrantedSession(String url, long expiresNanos) {
    this.url = url;
    this.expiresNanos = expiresNanos;
  }

  /** Creates a copy, so that a test can try different next steps from the same state. */
  GrantedSession(GrantedSession other) {
    this(other.url, other.expiresNanos);
    unacknowledgedSinceNanos = other.unacknowledgedSinceNanos;
    unacknowledged = other.unacknowledged;
    ended = other.ended;
  }

  boolean hasExpired(long nowNanos) {
    return expiresNanos - nowNanos <= 0;
  }

  void invalidationSent(long nowNanos) {
    if (unacknowledged++ == 0) {
      unacknowledgedSinceNanos = nowNanos;
    }
  }

  void acknowledged() {
    unacknowledged--;
  }

  /** Whether an invalidation has been unacknowledged for longer than the given time. */
  boolean isLateWithAcknowledgement(long nowNanos, long maxNanos) {
    return unacknowledged > 0 && nowNanos - unacknowledgedSinceNanos > maxNanos;
  }
}
