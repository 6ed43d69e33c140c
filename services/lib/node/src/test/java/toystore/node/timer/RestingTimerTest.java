package toystore.node.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.node.timer.RestingTimer.RUNS_BEFORE_REST;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.db.log.threads.PeriodicTask;

@Timeout(120)
class RestingTimerTest {
  private static final Duration SHORT = Duration.ofMillis(1);
  private static final Duration NEVER = Duration.ofDays(1);

  private final AtomicInteger runs = new AtomicInteger();
  private final CompletableFuture<Thread> thread = new CompletableFuture<>();

  /** Starts a timer whose task says for each run, from 1, whether it has work. */
  private RestingTimer timer(Duration period, Duration rest, IntPredicate hasWork) {
    RestingTimer timer =
        new RestingTimer(
            "test",
            period,
            rest,
            () -> {
              thread.complete(Thread.currentThread());
              return hasWork.test(runs.incrementAndGet());
            });
    timer.start();
    return timer;
  }

  private static ConditionFactory poll() {
    return await().pollInterval(SHORT);
  }

  private void awaitRestAfter(int expected) {
    poll().during(Duration.ofMillis(50)).until(() -> runs.get() == expected);
  }

  @Test
  @DisplayName("A timer runs while its task has work, then rests until it is woken")
  void restsWithoutWork() {
    try (RestingTimer timer = timer(SHORT, NEVER, run -> run <= 25)) {
      awaitRestAfter(0);
      timer.wake();
      awaitRestAfter(25 + RUNS_BEFORE_REST);
      timer.wake();
      awaitRestAfter(25 + 2 * RUNS_BEFORE_REST);
    }
  }

  @Test
  @DisplayName("A resting timer finds work that nobody has reported, also after a failure")
  void runsAfterEachRest() {
    IntPredicate hasWork =
        run -> {
          if (run == 2) {
            throw new IllegalStateException("a planned failure");
          }
          return run == 4;
        };
    try (var _ = timer(NEVER, SHORT, hasWork)) {
      // After the run with work, the timer waits for its period.
      awaitRestAfter(4);
    }
  }

  @Test
  @DisplayName("An Error in a task halts the node that has created the timer")
  void errorHalts() throws Exception {
    Error error = new NoClassDefFoundError("a planned failure");
    IntPredicate hasWork =
        _ -> {
          throw error;
        };
    CompletableFuture<Throwable> halted = new CompletableFuture<>();
    var node =
        new FutureTask<RestingTimer>(() -> {
          PeriodicTask.haltWith((_, cause) -> halted.complete(cause));
          return timer(NEVER, SHORT, hasWork);
        });
    Thread.ofPlatform().start(node);
    try (var _ = node.get()) {
      poll().until(halted::isDone);
    }
    assertThat(halted.join()).isSameAs(error);
  }

  @Test
  @DisplayName("Work that is reported during the last run before a rest is not lost")
  void wakeDuringRun() {
    CompletableFuture<RestingTimer> own = new CompletableFuture<>();
    IntPredicate hasWork =
        run -> {
          if (run == RUNS_BEFORE_REST) {
            own.join().wake();
          }
          return false;
        };
    try (RestingTimer timer = timer(SHORT, NEVER, hasWork)) {
      own.complete(timer);
      timer.wake();
      awaitRestAfter(2 * RUNS_BEFORE_REST);
    }
  }

  @Test
  @DisplayName("Closing ends the thread of a resting timer without another run")
  void closeEndsRest() throws InterruptedException {
    try (RestingTimer timer = timer(SHORT, NEVER, _ -> false)) {
      timer.wake();
      awaitRestAfter(RUNS_BEFORE_REST);
    }
    thread.join().join();
    assertThat(runs).hasValue(RUNS_BEFORE_REST);
  }
}
