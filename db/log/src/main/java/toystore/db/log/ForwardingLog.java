package toystore.db.log;

import java.util.concurrent.CompletableFuture;

/**
 * A decorator of a {@link ReplicatedLog}. An implementation defines how commands are submitted. By
 * default, the other methods delegate to {@link #log}.
 */
public interface ForwardingLog extends ReplicatedLog {
  /** Returns the wrapped log. */
  ReplicatedLog log();

  @Override
  default CompletableFuture<Applied> commitNoOp() {
    return log().commitNoOp();
  }

  @Override
  default CompletableFuture<Void> barrier() {
    return log().barrier();
  }

  @Override
  default void setAbleToServe(boolean able) {
    log().setAbleToServe(able);
  }

  @Override
  default void setDeclinesLeadership(boolean declines) {
    log().setDeclinesLeadership(declines);
  }

  @Override
  default GroupMembership membership() {
    return log().membership();
  }

  @Override
  default boolean leads() {
    return log().leads();
  }

  @Override
  default boolean hasFiles() {
    return log().hasFiles();
  }

  @Override
  default LogStatus status() {
    return log().status();
  }

  @Override
  default GroupContact contact() {
    return log().contact();
  }

  @Override
  default void close() {
    log().close();
  }
}
