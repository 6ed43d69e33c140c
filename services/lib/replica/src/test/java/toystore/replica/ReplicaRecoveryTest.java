package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;

class ReplicaRecoveryTest {
  /** Notes the indexes that it receives. */
  private record Noting(LogPosition recoveredPosition, List<Long> indexes)
      implements ReplicatedState {
    @Override
    public Object apply(LogPosition position, byte[] command) {
      return indexes.add(position.index());
    }

    @Override
    public void skip(LogPosition position) {
      indexes.add(position.index());
    }

    @Override
    public CompletableFuture<LogPosition> persist() {
      throw new UnsupportedOperationException();
    }

    @Override
    public LogPosition install(String leader) {
      throw new UnsupportedOperationException();
    }
  }

  /** Replays the entries 3 to 6 of term 2 on a state at this position. */
  private static List<Long> replayedAfter(long term, long index) throws IOException {
    Noting state = new Noting(new LogPosition(term, index), new ArrayList<>());
    ReplicaRecovery.replay(new FakeLogEngine.IntactLog(2, 3, 6), state);
    return state.indexes();
  }

  @Test
  @DisplayName("A recovery applies exactly the entries that continue the state")
  void replaysWhatContinuesTheState() throws IOException {
    assertThat(replayedAfter(1, 2)).containsExactly(3L, 4L, 5L, 6L);
    assertThat(replayedAfter(2, 4)).containsExactly(5L, 6L);
    assertThat(replayedAfter(2, 9)).as("a fetched state after the log").isEmpty();
    assertThat(replayedAfter(3, 4)).as("a fetched state that contradicts the log").isEmpty();
  }
}
