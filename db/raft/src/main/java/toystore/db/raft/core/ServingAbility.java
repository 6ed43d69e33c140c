package toystore.db.raft.core;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;
import toystore.db.log.ReplicatedLog;

/**
 * Records whether the service on this member could serve clients if this member led. This class
 * uses that information to decide whether the member accepts leadership from another member, and
 * whether it gives its own leadership away. Times are in nanoseconds.
 *
 * <p>The member gives leadership away only after its service has been unable to serve for some
 * time. It accepts leadership again only after its service has been able to serve for the same
 * time. This delay matters after a failure that has affected all members. The members notice the
 * end of such a failure at slightly different times, and without the delay, leadership would move
 * to the member that notices it first.
 */
public final class ServingAbility {
  /**
   * The service's report of whether it can serve clients.
   *
   * @param since the time at which the service first reported this value of {@code able}
   */
  private record Report(boolean able, long since) {}

  private final long requiredNanos;
  private final BooleanSupplier serves;

  /**
   * Whether this member prefers that another member leads, even if this member could serve clients.
   * See {@link ReplicatedLog#setDeclinesLeadership}.
   */
  private boolean declines;

  /**
   * The latest report. Null until the service reports for the first time that it cannot serve
   * clients.
   */
  private @Nullable Report last;

  /**
   * Creates an instance that assumes that the service can serve clients.
   *
   * @param requiredNanos how long a change of the ability must last before it can move leadership,
   *     in nanoseconds
   * @param serves returns whether the service answers clients right now; see {@link
   *     LogListener#serves}
   */
  public ServingAbility(long requiredNanos, BooleanSupplier serves) {
    this.requiredNanos = requiredNanos;
    this.serves = serves;
  }

  /**
   * Records whether the service could serve clients if this member led; see {@link
   * ReplicatedLog#setAbleToServe}.
   */
  public synchronized void report(boolean able, long now) {
    boolean before = last == null || last.able();
    if (able != before) {
      last = new Report(able, now);
    }
  }

  /**
   * Sets whether this member prefers that another member leads; see {@link
   * ReplicatedLog#setDeclinesLeadership}.
   */
  public synchronized void setDeclines(boolean declines) {
    this.declines = declines;
  }

  /** Whether this member accepts leadership from another member. */
  public synchronized boolean acceptsLeadership(long now) {
    if (!serves.getAsBoolean()) {
      return false;
    }
    return !declines && (last == null || (last.able() && now - last.since() >= requiredNanos));
  }

  /** Whether this leader should transfer leadership to any member that accepts it. */
  public synchronized boolean givesLeadershipAway(long now) {
    if (!serves.getAsBoolean()) {
      return true;
    }
    return declines || (last != null && !last.able() && now - last.since() >= requiredNanos);
  }
}
