package toystore.catalog;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.time.Deadline;
import toystore.replica.LeaderReadCheck;

/** Proposes commands to the catalog's replicated log while this catalog leads. */
record CatalogProposer(CatalogState state, ReplicatedLog log) {
  private static final System.Logger LOG = System.getLogger(CatalogProposer.class.getName());

  /** How long to wait until a command is applied. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Returns an estimate of the Raft log's current time, in milliseconds since 1970. The Raft log
   * has its own clock, which the timestamps of its commands advance.
   */
  long timeMs() {
    return state.clock().estimateMs();
  }

  boolean leads() {
    return log.leads();
  }

  /** The name of the leader as far as this catalog knows, or null. */
  @Nullable String leader() {
    return log.status().leader();
  }

  CompletableFuture<ReplicatedLog.Applied> submit(CatalogCommand command) {
    return log.submit(command.encode());
  }

  void confirmLeadership() throws InterruptedException, NotLeaderException {
    LeaderReadCheck.confirm(log, TIMEOUT);
  }

  /** Submits a command and waits until it is applied. */
  ReplicatedLog.Applied apply(CatalogCommand command) throws Exception {
    return await(submit(command));
  }

  /**
   * Proposes a fence and returns its log index. A fence is an entry that changes nothing. Every
   * replica keeps a copy of its stock at that index, so that the replicas can be compared.
   */
  long fence() throws Exception {
    return apply(new CatalogCommand.Fence(timeMs())).index();
  }

  /** Waits until a submitted command is applied. */
  static ReplicatedLog.Applied await(CompletableFuture<ReplicatedLog.Applied> submitted)
      throws Exception {
    try {
      return Deadline.in(TIMEOUT).await(submitted);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /**
   * Writes a warning to the node's log file that some work has failed and will be retried. Writes
   * nothing if the work failed because this catalog is not the leader.
   */
  static void logUnlessDeposed(String work, Exception e) {
    if (!(e instanceof NotLeaderException)) {
      LOG.log(Level.WARNING, work + " failed and will be tried again", e);
    }
  }
}
