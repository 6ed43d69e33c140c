package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;

/**
 * Writes applied changes to H2 after the Raft log has made them durable. One transaction writes all
 * pending changes and the position of the last applied log entry. Therefore the file contains the
 * changes of all entries up to this position, and a restart applies only later entries. Such a
 * transaction is called a <i>flush</i>.
 *
 * <p>The queue of pending changes is bounded. {@link #append} blocks while the queue is full, which
 * slows down the thread that applies log entries. Thread-safe.
 *
 * @param <C> one change of a row
 */
public final class WriteBehind<C> {
  /** Writes changes to H2 in order. The writer thread calls this method within a transaction. */
  @FunctionalInterface
  public interface Sink<C> {
    void write(Connection transaction, List<C> changes) throws SQLException;

    /**
     * Returns how much this change counts towards the limits of a {@link FlushPolicy}. An ordinary
     * change counts as 1.
     */
    default int weight(C change) {
      return 1;
    }
  }

  /**
   * The limits that determine when the writer thread flushes the pending changes. For each flush
   * after the first, the interval and the batch size are reduced by a random amount of up to 30 %.
   *
   * @param interval the longest time that a change waits before it is written
   * @param batchSize the number of pending changes at which the writer thread flushes without
   *     waiting for the interval
   * @param maxPending the number of pending changes at which {@link #append} blocks
   */
  public record FlushPolicy(Duration interval, int batchSize, int maxPending) {}

  private static final double MIN_FRACTION = 0.7;

  private final Database database;
  private final Sink<C> sink;
  private final FlushPolicy policy;
  private final Consumer<LogPosition> onPersisted;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition spaceAvailable = lock.newCondition();
  private List<C> pending = new ArrayList<>();
  private int pendingWeight;
  private LogPosition last;
  private LogPosition installed = LogPosition.NONE;
  private boolean flushScheduled;
  private boolean immediateFlushQueued;
  private @Nullable Throwable failure;

  /**
   * The number of flushes that have begun. Only the writer thread changes this number, and it holds
   * the lock while it does so.
   */
  private long flushes;

  /**
   * The fraction of the policy's interval and batch size after which the next flush begins. It is
   * random so that the replicas flush at different times, although they apply the same entries at
   * the same time. If all replicas were busy with writing and garbage collection at once, no
   * majority would be free to accept new entries.
   */
  private double fraction = 1;

  private volatile LogPosition persisted;

  /**
   * Creates an instance that continues from the Raft log position stored in the file.
   *
   * @param onPersisted called on the writer thread after each commit, with the log position that
   *     the file now contains
   */
  public WriteBehind(
      Database database, Sink<C> sink, FlushPolicy policy, Consumer<LogPosition> onPersisted) {
    this.database = database;
    this.sink = sink;
    this.policy = policy;
    this.onPersisted = onPersisted;
    this.persisted = database.readForLog(LogPositionTable::readApplied);
    this.last = persisted;
  }

  /**
   * Queues the changes of the log entry at this position. The list of changes is empty if the entry
   * changes no row. Blocks while the queue is full.
   *
   * @throws StorageException if an earlier write failed
   */
  public void append(LogPosition position, List<C> changes) {
    lock.lock();
    try {
      while (pendingWeight >= policy.maxPending() && failure == null) {
        spaceAvailable.awaitUninterruptibly();
      }
      throwIfFailed();
      add(changes);
      last = position;
      if (pendingWeight >= policy.batchSize() * fraction) {
        flushNow();
      } else if (!flushScheduled) {
        flushScheduled = true;
        long delayMs = (long) (policy.interval().toMillis() * fraction);
        long flushesBefore = flushes;
        database
            .writer()
            .schedule(delayMs, TimeUnit.MILLISECONDS, () -> flushUnlessDone(flushesBefore));
      }
    } finally {
      lock.unlock();
    }
  }

  private void add(List<C> changes) {
    for (C change : changes) {
      pending.add(change);
      pendingWeight += sink.weight(change);
    }
  }

  /** Whether the queue is at least half full, so that {@link #append} might soon block. */
  public boolean isHalfFull() {
    return pending() >= policy.maxPending() / 2;
  }

  private void throwIfFailed() {
    if (failure != null) {
      throw new StorageException("an earlier write to " + database.file() + " has failed", failure);
    }
  }

  private void flushNow() {
    if (!immediateFlushQueued) {
      immediateFlushQueued = true;
      database.writer().schedule(0, TimeUnit.MILLISECONDS, this::flush);
    }
  }

  /**
   * Flushes the pending changes when the flush interval expires, unless another flush has begun
   * since the timer was set. A batch that fills up is flushed early, but its timer keeps running.
   * If that timer caused a flush too, it would cut the next batch short, and the transactions would
   * become ever smaller.
   */
  private void flushUnlessDone(long flushesBefore) {
    if (flushes == flushesBefore) {
      flush();
    }
  }

  /** Writes all pending changes in one transaction. Must run on the writer thread. */
  private void flush() {
    List<C> changes;
    LogPosition position;
    LogPosition installedPosition;
    lock.lock();
    try {
      flushes++;
      flushScheduled = false;
      immediateFlushQueued = false;
      fraction = ThreadLocalRandom.current().nextDouble(MIN_FRACTION, 1);
      changes = pending;
      position = last;
      installedPosition = installed;
      installed = LogPosition.NONE;
      if (position.equals(persisted) && changes.isEmpty()) {
        return;
      }
      pending = new ArrayList<>();
      pendingWeight = 0;
      spaceAvailable.signalAll();
    } finally {
      lock.unlock();
    }
    CompletableFuture<LogPosition> done = new CompletableFuture<>();
    database
        .writer()
        .run(
            connection -> {
              sink.write(connection, changes);
              LogPositionTable.writeApplied(connection, position);
              if (!installedPosition.equals(LogPosition.NONE)) {
                LogPositionTable.writeInstalled(connection, installedPosition);
              }
              return position;
            },
            done);
    done.whenComplete((result, e) -> {
      if (e == null) {
        persisted = position;
        onPersisted.accept(position);
      } else {
        fail(e);
      }
    });
  }

  private void fail(Throwable cause) {
    lock.lock();
    try {
      if (failure == null) {
        failure = cause;
      }
      spaceAvailable.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Commits all changes that were appended before this call, so that queries see them. */
  public CompletableFuture<LogPosition> commit() {
    database.writer().schedule(0, TimeUnit.MILLISECONDS, this::flush);
    return database.write(_ -> persisted);
  }

  /**
   * Writes all changes that were appended before this call, and syncs the file. The future returns
   * the position of the last log entry whose changes are durable.
   */
  public CompletableFuture<LogPosition> drain() {
    database.writer().schedule(0, TimeUnit.MILLISECONDS, this::flush);
    // The writer thread runs the flush before the checkpoint, because the flush was queued first.
    return database.checkpoint().thenApply(nothing -> persisted);
  }

  /**
   * Writes changes that were fetched from another replica instead of applied from the log, and
   * syncs the file. One transaction writes the pending changes and the fetched changes. The caller
   * must ensure that no log entry is applied during this call.
   *
   * @param position the position of the last log entry whose changes were fetched. If the caller
   *     writes the fetched changes in several calls, only the last call may pass this new position.
   *     The earlier calls pass the position from before the fetch
   */
  public CompletableFuture<LogPosition> install(LogPosition position, List<C> changes) {
    lock.lock();
    try {
      throwIfFailed();
      add(changes);
      if (position.index() > last.index()) {
        last = position;
        installed = position;
      }
    } finally {
      lock.unlock();
    }
    return drain();
  }

  /** The position of the last log entry whose changes are committed in H2. */
  public LogPosition persisted() {
    return persisted;
  }

  /**
   * Returns the number of pending changes, each counted with its {@linkplain Sink#weight weight}.
   */
  public int pending() {
    lock.lock();
    try {
      return pendingWeight;
    } finally {
      lock.unlock();
    }
  }
}
