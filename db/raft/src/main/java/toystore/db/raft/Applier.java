package toystore.db.raft;

import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import toystore.db.log.IndeterminateException;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.LogSettings;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.raft.core.LogEntry;

/**
 * Applies each committed entry to the state machine ({@link ReplicatedState}) once, in the order of
 * the Raft log. The thread that commits an entry usually applies it too, because waking another
 * thread would take longer. If applying may block or take long, this class's own thread applies the
 * entry instead, so that the threads that respond to other members do not have to wait.
 *
 * <p>These threads handle an entry, in this order:
 *
 * <ol>
 *   <li>The thread that submits the command writes the entry to the leader's log, sends it to the
 *       followers if sending cannot block, and syncs the log file.
 *   <li>On a follower, the thread that reads the leader's connection writes the entry, syncs the
 *       log file and responds.
 *   <li>On the leader, the thread that reads the response commits the entry, applies it, and wakes
 *       the submitting thread.
 * </ol>
 *
 * <p>A member applies an entry only when the entry is committed and is durable in the member's own
 * log. So the state machine can be ahead of the log only after the member has installed a state,
 * that is, fetched data from another member instead of applying entries ({@link StateTransfer}).
 */
final class Applier {
  /**
   * The maximum total size, in bytes, of the entries that a caller of {@link #applyCommitted}
   * applies on its own thread. Applying more takes far longer than waking the applier's thread, and
   * the caller cannot respond to other members in the meantime. Until the JIT compiler has compiled
   * the code, applying a full batch of entries can take longer than an election timeout.
   */
  private static final long MAX_BYTES_ON_CALLING_THREAD = 8 << 10;

  private final MemberState member;
  private final CommittedLog committed;
  private final ReplicatedState state;
  private final LogRetention retention;
  private final ReentrantLock applyLock = new ReentrantLock();
  private final Thread thread;
  private final AppliedIndexWaits waits = new AppliedIndexWaits();
  private volatile long appliedIndex;
  private volatile boolean closed;

  /**
   * Creates an applier and starts its thread.
   *
   * @param appliedIndex index of the last entry whose changes the state machine already contains
   */
  Applier(
      MemberState member,
      CommittedLog committed,
      ReplicatedState state,
      long appliedIndex,
      LogSettings settings) {
    this.member = member;
    this.committed = committed;
    this.state = state;
    this.appliedIndex = appliedIndex;
    this.retention = new LogRetention(settings, committed, state::persist, appliedIndex);
    this.thread = Thread.ofPlatform().daemon().name("raft-apply").start(this::run);
  }

  long appliedIndex() {
    return appliedIndex;
  }

  /**
   * Applies the committed entries on the calling thread. If applying may block or take long, wakes
   * the applier's own thread to apply them instead.
   */
  void applyCommitted() {
    if (state.applyMayBlock() || !applyAtMost(MAX_BYTES_ON_CALLING_THREAD)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      applyAll();
      // Check the flag right before parking. close() unparks this thread, but a wait inside
      // applyAll can consume that wake-up.
      while (!closed) {
        LockSupport.park(this);
        applyAll();
      }
    } catch (RuntimeException | Error e) {
      member.fail("the thread that applies entries has died", e);
    }
  }

  private void applyAll() {
    var _ = applyAtMost(Long.MAX_VALUE);
  }

  /**
   * Applies committed entries up to a total size of {@code maxBytes}. Returns false if it stopped
   * at this limit and left committed entries unapplied.
   */
  private boolean applyAtMost(long maxBytes) {
    long bytes = 0;
    // If another thread is applying entries, return: that thread checks for new entries after it
    // unlocks.
    while (bytes <= maxBytes
        && !closed
        && !member.isFailed()
        && committed.contains(appliedIndex + 1)
        && applyLock.tryLock()) {
      try {
        // Another thread may have closed this applier and the state machine before this thread took
        // the lock.
        if (closed) {
          return true;
        }
        for (LogEntry entry : committed.entriesFrom(appliedIndex + 1)) {
          bytes += entry.size();
          if (bytes > maxBytes) {
            break;
          }
          if (!apply(entry)) {
            return true;
          }
        }
      } catch (UncheckedIOException e) {
        member.fail("the Raft log cannot be read", e);
        return true;
      } finally {
        applyLock.unlock();
      }
      waits.complete(appliedIndex);
      retention.deleteIfDue(appliedIndex);
    }
    return bytes <= maxBytes;
  }

  /** Applies an entry. If this fails, marks the member as failed and returns false. */
  private boolean apply(LogEntry entry) {
    Object result = null;
    // Skip the entry if the state machine already contains it. This happens if a state was
    // installed after the entry was read from the log.
    if (entry.index() > appliedIndex) {
      LogPosition position = new LogPosition(entry.term(), entry.index());
      try {
        if (entry.isEmpty()) {
          state.skip(position);
          result = position;
        } else {
          result = state.apply(position, entry.command());
        }
      } catch (RuntimeException | Error e) {
        member.fail("cannot apply entry " + entry.index(), e);
        return false;
      }
      advanceTo(entry.index());
      retention.applied(entry.size());
    }
    CompletableFuture<ReplicatedLog.Applied> submission = removeSubmission(entry.index());
    if (submission != null) {
      complete(submission, entry.index(), result);
    }
    return true;
  }

  /**
   * Reports an applied entry to the {@link LeaderState} if this member leads. Removes and returns
   * the future on which the entry's submitter waits, or returns null if there is no such future.
   */
  private @Nullable CompletableFuture<ReplicatedLog.Applied> removeSubmission(long index) {
    return member.read(() -> {
      LeaderState leader = member.leaderState();
      return leader == null ? null : leader.entryApplied(index);
    });
  }

  private static void complete(
      CompletableFuture<ReplicatedLog.Applied> submission, long index, @Nullable Object result) {
    if (result == null) {
      submission.completeExceptionally(
          new IndeterminateException("the entry was applied on another member", null));
    } else {
      submission.complete(new ReplicatedLog.Applied(index, result));
    }
  }

  private synchronized void advanceTo(long index) {
    appliedIndex = Math.max(appliedIndex, index);
  }

  /**
   * Skips the entries up to this index, because the state that was fetched from another member
   * already contains their changes.
   */
  void stateInstalled(long index) {
    advanceTo(index);
  }

  /**
   * Returns a future that completes once the entry at this index is applied on this member. The
   * future fails if this applier is closed before it has applied the entry.
   */
  CompletableFuture<Void> whenApplied(long index) {
    if (index <= appliedIndex) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> future = waits.add(index);
    completeWaits();
    failWaitsIfClosed();
    return future;
  }

  /** Completes the futures of {@link #whenApplied} for all entries applied by now. */
  void completeWaits() {
    waits.complete(appliedIndex);
  }

  private void failWaitsIfClosed() {
    if (closed) {
      waits.failAfter(appliedIndex);
    }
  }

  /** Applies the entries that are already committed, and then stops applying entries. */
  void close() {
    // If another thread is applying entries, wait for it, because the caller may close the state
    // machine as soon as this method returns. Then apply the remaining entries: the other thread
    // may have read the log before the last entries were committed.
    applyLock.lock();
    try {
      applyAll();
      closed = true;
    } finally {
      applyLock.unlock();
    }
    LockSupport.unpark(thread);
    failWaitsIfClosed();
  }
}
