package toystore.replica;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.http.ApiException;
import toystore.internal.time.Deadline;
import toystore.node.failure.MisdirectedException;
import toystore.node.rpc.CallContext;
import toystore.node.rpc.CallServer;

/**
 * Decides whether this member of a group may answer a request. There are four rules:
 *
 * <ul>
 *   <li><b>Changes</b>: only the leader answers ({@link #ifLeading}).
 *   <li><b>Reads of rows that never change</b>: any member answers. A member without the row first
 *       applies all committed entries ({@link #findImmutable}).
 *   <li><b>Listings of rows that never change</b>: any member answers after it has applied all
 *       committed entries ({@link #awaitCurrent}).
 *   <li><b>Reads of rows that change</b>: only the leader answers, after the group has confirmed
 *       its leadership ({@link #leaderReads}).
 * </ul>
 *
 * <p>These rules do not apply to requests that compare or copy replicas, because such a request
 * asks for the rows of one particular replica.
 *
 * <p>Products fall under the last rule. The leader must have led in the same term from the start of
 * the request until the group has confirmed its leadership. Having applied all committed entries is
 * not enough, because the catalog can make a change visible to clients later than it applies the
 * change. A deposed leader could therefore still hide a change that the new leader already shows.
 */
public final class ReadGuard implements CallServer.Leadership {
  private final String node;
  private final ReplicatedLog log;
  private final BooleanSupplier differs;
  private final BooleanSupplier isOfStore;
  private volatile Preparation preparation = () -> {};

  /**
   * Creates the guard of one member.
   *
   * @param isOfStore whether this member is known to belong to the current history of the store,
   *     that is, has not missed a restore
   * @param differs whether the rows of this member differ from those of the majority
   */
  ReadGuard(String node, ReplicatedLog log, BooleanSupplier isOfStore, BooleanSupplier differs) {
    this.isOfStore = isOfStore;
    this.node = node;
    this.log = log;
    this.differs = differs;
  }

  /**
   * Refuses a client's read if this member has diverged. Must be called before each read that any
   * member may answer.
   *
   * @throws ApiException with status 503 if the rows of this member differ from those of the
   *     majority. The front end then asks the next member
   */
  public void admitClient() {
    if (differs.getAsBoolean()) {
      throw ApiException.unavailable(node + " has diverged, so ask another replica");
    }
  }

  /** Work that a leader must complete before it answers a request. */
  @FunctionalInterface
  public interface Preparation {
    void complete() throws Exception;
  }

  /**
   * Sets the preparation that {@link #ifLeading} runs before every request. The preparation must
   * return quickly once its work has been done.
   */
  public void prepareLeaderBy(Preparation preparation) {
    this.preparation = preparation;
  }

  /** Finds a row in the state of this member. */
  @FunctionalInterface
  public interface Lookup<T> {
    /** Returns the row, or null if this member does not have the row. */
    @Nullable T find();
  }

  /**
   * Reads a row that never changes. If this member does not have the row, it might not have applied
   * the latest entries yet. This method then waits until the member has applied all entries that
   * were committed when the method was called, and looks for the row again.
   *
   * <p>A member that may have missed a restore always waits, even if it has the row. After a
   * restore, the store reuses numbers such as order numbers, so this member's row with that number
   * could be the wrong row.
   *
   * @return the row, or null if the row did not exist when this method was called
   * @throws ApiException with status 503 if no leader confirms the commit index within the timeout
   */
  public <T> @Nullable T findImmutable(Lookup<T> lookup, CallContext call, Duration timeout)
      throws Exception {
    T row = isOfStore.getAsBoolean() ? lookup.find() : null;
    if (row != null) {
      return row;
    }
    call.await(this::awaitAllCommitted, timeout);
    return lookup.find();
  }

  /**
   * Prepares a client's read of a listing: calls {@link #admitClient}, and then waits until this
   * member has applied all committed entries.
   */
  public void awaitCurrent(CallContext call, Duration timeout) throws Exception {
    admitClient();
    call.await(this::awaitAllCommitted, timeout);
  }

  /**
   * Waits until this member has applied all entries that were committed when this method was
   * called.
   *
   * @throws ApiException with status 503 if no leader confirms the commit index within the timeout
   */
  public void awaitAllCommitted(Duration timeout) throws InterruptedException {
    awaitAllCommitted(log, timeout);
  }

  /**
   * Waits like {@link #awaitAllCommitted}, but only briefly. Returns true on success, and false
   * where that method would throw an exception with status 503.
   */
  public boolean isSoonCurrent(CallContext call) throws Exception {
    try {
      call.await(this::awaitAllCommitted, CallContext.SHORT_WAIT);
      return true;
    } catch (ApiException _) {
      return false;
    }
  }

  static void awaitAllCommitted(ReplicatedLog log, Duration timeout) throws InterruptedException {
    try {
      var _ = Deadline.in(timeout).await(log.barrier());
    } catch (ExecutionException | TimeoutException e) {
      throw new ApiException(503, "no leader confirmed the commit index in time", e);
    }
  }

  /**
   * Creates the check for reads of rows that change.
   *
   * @param open waits until the service on this member may show its rows to clients
   * @param timeout the maximum wait for each condition of the check
   */
  public LeaderReadCheck leaderReads(LeaderReadCheck.Condition open, Duration timeout) {
    return new LeaderReadCheck(log::status, open, this::awaitAllCommitted, timeout);
  }

  @Override
  public <T> T ifLeading(Callable<T> work) throws Exception {
    if (!log.leads()) {
      throw new MisdirectedException(node, log.status().leader());
    }
    try {
      preparation.complete();
      return work.call();
    } catch (NotLeaderException e) {
      throw new MisdirectedException(node, e.leader());
    } catch (IndeterminateException | TimeoutException e) {
      throw new ApiException(503, "the outcome is unknown; a retry is safe", e);
    }
  }
}
