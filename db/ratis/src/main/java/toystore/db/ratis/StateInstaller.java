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

/** Installs the state of the leader if the leader's log lacks entries that this member needs. */
final class StateInstaller {
  private static final long RETRY_MS = 200;

  private final RatisStateMachine machine;
  private final ReplicatedState state;
  private final LogListener listener;

  /** Held during an install. An abandoned install may still run when the next one starts. */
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

  /** Ends an install from a former leader, because Ratis would wait for it forever. */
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
      // The leader repeats its request at once when an install has failed.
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
      // Nothing is missing. Ratis would shorten the log to a position that is returned here, so
      // this method only makes the position durable, and the leader asks again.
      LogPosition position = machine.persist();
      machine.division().getRaftLog().updateSnapshotIndex(position.index());
      throw new IOException("no entry is missing up to " + position);
    }
    LogPosition position = state.install(leader);
    // This is also necessary after an abandoned install: its entries must not be applied again.
    machine.advanceTo(position);
    result.complete(TermIndex.valueOf(position.term(), position.index()));
  }
}
