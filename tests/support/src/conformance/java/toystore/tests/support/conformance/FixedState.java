package toystore.tests.support.conformance;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;

/**
 * A state machine that stores nothing.
 *
 * @param recoveredPosition the position of the last entry that it claims to contain
 */
public record FixedState(LogPosition recoveredPosition) implements ReplicatedState {
  @Override
  public Object apply(LogPosition position, byte[] command) {
    return position;
  }

  @Override
  public void skip(LogPosition position) {}

  @Override
  public CompletableFuture<LogPosition> persist() {
    return CompletableFuture.completedFuture(recoveredPosition);
  }

  @Override
  public LogPosition install(String leader) throws IOException {
    throw new IOException("not needed");
  }
}
