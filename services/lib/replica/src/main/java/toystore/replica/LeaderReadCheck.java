package toystore.replica;

import java.time.Duration;
import java.util.function.Supplier;
import toystore.db.log.LogStatus;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;

/**
 * Makes reads of changing data linearizable. For each read, the check confirms that this member
 * leads.
 */
public final class LeaderReadCheck {
  /** Waits until a condition is true. Fails if the condition is not true within the timeout. */
  @FunctionalInterface
  public interface Condition {
    void await(Duration timeout) throws InterruptedException;
  }

  private final Supplier<LogStatus> status;
  private final Condition open;
  private final Condition allCommitted;
  private final Duration timeout;

  /**
   * Creates a check.
   *
   * @param status returns the current status of this member
   * @param open waits until the service on this member may show its data to clients
   * @param allCommitted waits until this member has applied all entries that were committed when
   *     the wait began
   * @param timeout the maximum wait for each condition
   */
  LeaderReadCheck(
      Supplier<LogStatus> status, Condition open, Condition allCommitted, Duration timeout) {
    this.status = status;
    this.open = open;
    this.allCommitted = allCommitted;
    this.timeout = timeout;
  }

  /**
   * Confirms like {@link #await} that a read after this call is linearizable, but does not wait for
   * an {@code open} condition. This is for a service that may show its data to clients as soon as
   * its member leads.
   */
  public static void confirm(ReplicatedLog log, Duration timeout)
      throws InterruptedException, NotLeaderException {
    new LeaderReadCheck(
            log::status, _ -> {}, time -> ReadGuard.awaitAllCommitted(log, time), timeout)
        .await();
  }

  /**
   * Confirms that a read after this call is linearizable. That is so if this member was the leader,
   * in one term, from the beginning of this call until the group confirmed its leadership. No other
   * member can then have shown newer data to clients.
   *
   * <p>A deposed leader must not answer reads, even if it has applied all committed entries. A
   * service can make a change visible to clients later than it applies the change. The new leader
   * may therefore already show changes that the deposed leader does not show yet.
   *
   * @throws NotLeaderException if this member was not the leader, in the same term, during the
   *     whole call
   */
  public void await() throws InterruptedException, NotLeaderException {
    LogStatus before = status.get();
    open.await(timeout);
    allCommitted.await(timeout);
    LogStatus after = status.get();
    if (!before.leads() || !after.leads() || before.term() != after.term()) {
      throw new NotLeaderException(after.leader());
    }
  }
}
