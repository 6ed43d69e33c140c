package toystore.db.raft.simulation;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.simulation.Simulation;

/**
 * A thread of a member's service, which submits commands or runs barriers one after another. These
 * are separate threads, because a submission on an isolated leader blocks its thread.
 */
final class Client implements Runnable {
  private final SimulatedNode member;
  private final ReplicatedLog log;
  private final History history;
  private final boolean reads;
  private final int maxPauseMs;
  private final int maxBytes;
  private final Random random = Simulation.current().random();

  Client(
      SimulatedNode member,
      ReplicatedLog log,
      History history,
      boolean reads,
      int maxPauseMs,
      int maxBytes) {
    this.member = member;
    this.log = log;
    this.history = history;
    this.reads = reads;
    this.maxPauseMs = maxPauseMs;
    this.maxBytes = maxBytes;
  }

  @Override
  public void run() {
    try {
      while (true) {
        Thread.sleep(1 + random.nextInt(maxPauseMs));
        if (reads) {
          barrier();
        } else if (log.leads() || random.nextInt(20) == 0) {
          submit();
        } else {
          Thread.sleep(50);
        }
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void submit() throws InterruptedException {
    long command = member.world().nextCommand();
    long before = history.lastIndex();
    byte[] bytes = new byte[Long.BYTES + random.nextInt(maxBytes + 1)];
    ByteBuffer.wrap(bytes).putLong(command);
    try {
      ReplicatedLog.Applied applied = log.submit(bytes).get();
      history.acknowledged(command, applied.index(), before);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof NotLeaderException) {
        history.rejected(command);
      }
    }
  }

  private void barrier() throws InterruptedException {
    long before = history.lastIndex();
    CompletableFuture<Void> barrier = log.barrier();
    try {
      barrier.get();
      history.barrierPassed(member.name(), member.applied().index(), before);
    } catch (ExecutionException e) {
      Simulation.current().trace("no barrier", member.machine());
    }
  }
}
