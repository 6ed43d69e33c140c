package toystore.db.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;

/**
 * Installs the state of the leader: fetches the missing data from the leader, instead of applying
 * log entries. This is necessary if the leader has already deleted entries that this member needs.
 */
final class StateInstaller {
  private static final long RETRY_MS = 200;

  private final RatisStateMachine machine;
  private final ReplicatedState state;
  private final LogListener listener;

  /**
   * Lets only one install run at a time. An abandoned install may still be running when the next
   * install starts.
   */
  private final ReentrantLock installing = new ReentrantLock();

  private final AtomicReference<@Nullable Install> current = new AtomicReference<>();

  private record Install(String leader, Thread thread, CompletableFuture<TermIndex> result) {}

  StateInstaller(RatisStateMachine machine, ReplicatedState state, LogListener listener) {
    this.machine = machine;
    this.state = state;
    this.listener = listener;
  }

  /**
   * Starts an install on its own thread, because the caller holds the lock of the server.
   *
   * @param firstInLog the index of the first entry in the leader's log
   * @return a future with the position of the installed state
   */
  CompletableFuture<TermIndex> start(String leader, long firstInLog) {
    CompletableFuture<TermIndex> result = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("install-from-" + leader)
            .unstarted(() -> run(leader, firstInLog, result));
    Install install = new Install(leader, thread, result);
    current.set(install);
    result.whenComplete((position, e) -> current.compareAndSet(install, null));
    thread.start();
    return result;
  }

  /**
   * Aborts a running install if it fetches from a former leader, because Ratis would wait for that
   * install forever.
   */
  void leaderChanged(String leader) {
    Install install = current.get();
    if (install != null && !install.leader().equals(leader)) {
      install.thread().interrupt();
      install
          .result()
          .completeExceptionally(new IOException(install.leader() + " is no longer the leader"));
    }
  }

  private void run(String leader, long firstInLog, CompletableFuture<TermIndex> result) {
    try {
      installing.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      result.completeExceptionally(e);
      return;
    }
    try {
      install(leader, firstInLog, result);
    } catch (IOException e) {
      // Report the failure only after a pause, because the leader repeats its request immediately
      // when an install has failed.
      CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
          .execute(() -> result.completeExceptionally(e));
    } catch (RuntimeException | Error e) {
      listener.fatal("the state of " + leader + " cannot be installed", e);
      result.completeExceptionally(e);
    } finally {
      installing.unlock();
    }
  }

  private void install(String leader, long firstInLog, CompletableFuture<TermIndex> result)
      throws IOException {
    if (machine.getLastAppliedTermIndex().getIndex() + 1 >= firstInLog) {
      // This member lacks no entry that the leader has deleted, so there is nothing to fetch.
      // Reporting success would make Ratis cut this member's log back to the reported position.
      // Instead, make the applied position durable, record it as Ratis's snapshot index, and fail.
      // When the leader repeats its request, Ratis sees that index and answers that no install is
      // needed.
      LogPosition position = machine.persist();
      machine.division().getRaftLog().updateSnapshotIndex(position.index());
      throw new IOException("no entry is missing up to " + position);
    }
    LogPosition position = state.install(leader);
    // Advance the position even if this install was abandoned in the meantime. The state contains
    // the changes of the entries up to this position, so they must not be applied again.
    machine.advanceTo(position);
    result.complete(TermIndex.valueOf(position.term(), position.index()));
  }
}
