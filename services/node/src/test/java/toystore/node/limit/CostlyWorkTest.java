package toystore.node.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.client.Deadline;
import toystore.node.failure.OverloadedException;

@Timeout(60)
class CostlyWorkTest {
  private static final Cost LARGE = new Cost("large", 600_000);

  private final CostlyWork turns = new CostlyWork(1, "reads");
  private final Deadline patient = Deadline.in(Duration.ofMinutes(1));
  private final List<String> done = new CopyOnWriteArrayList<>();

  /** Returns when the work waits, in its turn or for it. */
  private FutureTask<Boolean> start(Cost cost, Callable<Boolean> work) {
    FutureTask<Boolean> task = new FutureTask<>(() -> turns.run(cost, patient, work));
    Thread thread = Thread.ofVirtual().start(task);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING);
    return task;
  }

  @Test
  @DisplayName("Cheap work passes, smaller work goes first, and work that gives up loses no turn")
  void takesTurnsByCost() throws Exception {
    CompletableFuture<Boolean> first = new CompletableFuture<>();
    var _ = start(LARGE, first::get);
    assertThatThrownBy(() -> turns.run(LARGE, Deadline.in(Duration.ZERO), () -> done.add("late")))
        .isInstanceOf(OverloadedException.class)
        .hasMessage("too many reads wait");
    FutureTask<Boolean> last = start(LARGE, () -> done.add("large"));
    var _ = start(new Cost("medium", 20_000), () -> done.add("medium"));
    turns.run(new Cost("cheap", CostlyWork.CHEAP_BYTES), patient, () -> done.add("cheap"));
    assertThat(done).containsExactly("cheap");

    first.completeExceptionally(new IOException("a failure ends a turn too"));

    assertThat(last.get()).isTrue();
    assertThat(done).containsExactly("cheap", "medium", "large");
  }
}
