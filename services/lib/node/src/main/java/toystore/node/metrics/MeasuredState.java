package toystore.node.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;

/** Measures how long a state machine needs to apply an entry. */
public record MeasuredState(ReplicatedState state, Timer applyTime) implements ReplicatedState {
  @Override
  public LogPosition recoveredPosition() {
    return state.recoveredPosition();
  }

  @Override
  public Object apply(LogPosition position, byte[] command) {
    long begun = System.nanoTime();
    Object result = state.apply(position, command);
    applyTime.record(System.nanoTime() - begun, NANOSECONDS);
    return result;
  }

  @Override
  public void skip(LogPosition position) {
    state.skip(position);
  }

  @Override
  public CompletableFuture<LogPosition> persist() {
    return state.persist();
  }

  @Override
  public LogPosition install(String leader) throws IOException {
    return state.install(leader);
  }

  @Override
  public boolean applyMayBlock() {
    return state.applyMayBlock();
  }
}
