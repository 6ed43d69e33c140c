package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.db.log.ReplicatedLog;

@Execution(ExecutionMode.CONCURRENT)
class CatchUpMonitorTest {
  private final List<CompletableFuture<Void>> barriers = new CopyOnWriteArrayList<>();
  private final AtomicInteger reports = new AtomicInteger();
  @AutoClose private final CatchUpMonitor monitor = new CatchUpMonitor(logWithOnlyBarriers());

  private ReplicatedLog logWithOnlyBarriers() {
    return (ReplicatedLog)
        Proxy.newProxyInstance(
            ReplicatedLog.class.getClassLoader(),
            new Class<?>[] {ReplicatedLog.class},
            (_, _, _) -> {
              CompletableFuture<Void> barrier = new CompletableFuture<>();
              barriers.add(barrier);
              return barrier;
            });
  }

  private CompletableFuture<Void> awaitBarrier(int number) {
    await().until(() -> barriers.size() >= number);
    return barriers.get(number - 1);
  }

  @Test
  @DisplayName("A member has caught up when a barrier succeeds, also after the next one has begun")
  void slowBarrierCounts() {
    monitor.start(reports::incrementAndGet);
    awaitBarrier(1).completeExceptionally(new IOException("no leader"));
    var _ = awaitBarrier(3);
    assertThat(monitor.caughtUp()).isFalse();

    awaitBarrier(2).complete(null);

    await().until(monitor::caughtUp);
    assertThat(reports).hasValue(1);
  }
}
