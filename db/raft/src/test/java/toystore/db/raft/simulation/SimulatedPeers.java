package toystore.db.raft.simulation;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import toystore.db.log.LogStatus;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/** Sends the requests of a member that rejoins to the other members. */
record SimulatedPeers(World world, SimulatedNode member) implements MemberRejoin.Peers {
  private static final int TIMEOUT_SECONDS = 5;

  @FunctionalInterface
  private interface Request<T> {
    T run(ReplicatedLog log)
        throws ExecutionException, InterruptedException, TimeoutException, IOException;
  }

  @Override
  public MemberRejoin.NoOpEntry commitNoOp() throws IOException {
    for (SimulatedNode other : world.members()) {
      ReplicatedLog log = other.log();
      if (log != null && log.leads()) {
        ReplicatedLog.Applied applied =
            call(other, l -> l.commitNoOp().get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        return new MemberRejoin.NoOpEntry(other.name(), applied.index());
      }
    }
    throw new IOException("no member leads");
  }

  @Override
  public MemberRejoin.PeerStatus status(String name) throws IOException {
    LogStatus status = call(world.member(name), ReplicatedLog::status);
    return new MemberRejoin.PeerStatus(status.term(), status.appliedIndex());
  }

  @Override
  public List<String> members(String name) throws IOException {
    return call(world.member(name), log -> log.membership().names());
  }

  /** Runs a request on a thread of the other member's process, as its HTTP server would. */
  private <T> T call(SimulatedNode other, Request<T> request) throws IOException {
    SimulatedProcess process = other.process();
    ReplicatedLog log = other.log();
    if (process == null || log == null || !world.isConnected(member, other)) {
      throw new IOException(other.name() + " does not answer");
    }
    CompletableFuture<T> response = new CompletableFuture<>();
    Runnable run =
        () -> {
          try {
            response.complete(request.run(log));
          } catch (ExecutionException | InterruptedException | TimeoutException | IOException e) {
            response.completeExceptionally(e);
          }
        };
    Simulation.current().start(process, "http", run);
    try {
      return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(other.name() + " does not answer", e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
