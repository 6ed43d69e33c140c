package toystore.replica;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;

/**
 * Passes the leadership changes of the replicated log to the listeners of a node, and halts the
 * node after a fatal error of that log.
 */
final class ReplicaEvents implements LogListener {
  private static final System.Logger LOG = System.getLogger(ReplicaEvents.class.getName());

  private final String node;
  private final BiConsumer<String, @Nullable Throwable> halt;
  private final LongConsumer syncTimes;
  private final BooleanSupplier serves;

  private final Object lock = new Object();
  private final List<LeadershipListener> listeners = new ArrayList<>();

  /** The term in which this member leads, or null while it does not lead. */
  private @Nullable Long leadingTerm;

  /** The last notification of {@link #leaderChanged}, or null if no leader was known yet. */
  private volatile @Nullable LeaderChange lastChange;

  private volatile boolean closing;

  /**
   * The leader that this member learned of last.
   *
   * @param sinceMs the time at which this member learned of the leader, by this node's wall clock,
   *     in milliseconds since 1970
   */
  record LeaderChange(String leader, long term, long sinceMs) {}

  /**
   * Creates the receiver of the events of one member.
   *
   * @param node the name of the node
   * @param halt ends the process; receives the reason and its cause
   * @param syncTimes receives the duration of each fsync of the Raft log, in nanoseconds
   * @param serves see {@link LogListener#serves}
   */
  ReplicaEvents(
      String node,
      BiConsumer<String, @Nullable Throwable> halt,
      LongConsumer syncTimes,
      BooleanSupplier serves) {
    this.serves = serves;
    this.node = node;
    this.halt = halt;
    this.syncTimes = syncTimes;
  }

  /**
   * Adds a listener. If a leader is already known, the listener receives {@code leaderChanged} at
   * once. If this member already leads, it also receives {@code leadershipStarted}. Every listener
   * is notified exactly once of each term in which this member leads. Listeners are notified in the
   * order in which they were added.
   */
  void add(LeadershipListener listener) {
    synchronized (lock) {
      listeners.add(listener);
      LeaderChange known = lastChange;
      if (known != null) {
        listener.leaderChanged(known.leader(), known.term());
      }
      if (leadingTerm != null) {
        listener.leadershipStarted(leadingTerm);
      }
    }
  }

  /** Ignores fatal errors of the log from now on, because the log is being closed. */
  void closing() {
    closing = true;
  }

  /** The leader that this member learned of last, or null if it has never known a leader. */
  @Nullable LeaderChange lastChange() {
    return lastChange;
  }

  @Override
  public void leadershipStarted(long term) {
    LOG.log(Level.INFO, "{0} leads", node);
    synchronized (lock) {
      leadingTerm = term;
      listeners.forEach(listener -> listener.leadershipStarted(term));
    }
  }

  @Override
  public void leadershipEnded() {
    LOG.log(Level.INFO, "{0} no longer leads", node);
    synchronized (lock) {
      leadingTerm = null;
      listeners.forEach(LeadershipListener::leadershipEnded);
    }
  }

  @Override
  public void leaderChanged(String leader, long term) {
    if (!leader.equals(node)) {
      LOG.log(Level.INFO, "{0} has learned that {1} leads", node, leader);
    }
    synchronized (lock) {
      lastChange = new LeaderChange(leader, term, System.currentTimeMillis());
      listeners.forEach(listener -> listener.leaderChanged(leader, term));
    }
  }

  @Override
  public boolean readyForTransfer() {
    synchronized (lock) {
      return listeners.stream().allMatch(LeadershipListener::readyForTransfer);
    }
  }

  @Override
  public boolean serves() {
    return serves.getAsBoolean();
  }

  @Override
  public void synced(long nanos) {
    syncTimes.accept(nanos);
  }

  @Override
  public void fatal(String what, @Nullable Throwable cause) {
    if (!closing) {
      halt.accept(what, cause);
    }
  }
}
