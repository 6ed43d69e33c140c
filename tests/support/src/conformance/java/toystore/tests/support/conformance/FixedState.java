package toystore.tests.support.conformance;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;

/** A state machine that stores nothing. A test overrides the methods that it observes. */
public class FixedState implements ReplicatedState {
  private final LogPosition recoveredPosition;

  /** The state claims to contain the entries up to this position. */
  public FixedState(LogPosition recoveredPosition) {
    this.recoveredPosition = recoveredPosition;
  }

  @Override
  public LogPosition recoveredPosition() {
    return recoveredPosition;
  }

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
