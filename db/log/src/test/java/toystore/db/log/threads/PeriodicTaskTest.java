package toystore.db.log.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeriodicTaskTest {
  private static final Duration SHORT = Duration.ofMillis(1);

  private final Logger logger = Logger.getLogger(PeriodicTask.class.getName());
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @BeforeEach
  void recordWarnings() {
    logger.setFilter(record -> {
      if (record.getLevel().equals(Level.WARNING) && record.getMessage().contains("planned")) {
        warnings.add(record.getMessage());
      }
      return false;
    });
  }

  @AfterEach
  void stopRecording() {
    logger.setFilter(null);
  }

  @Test
  @DisplayName("A task runs again after each exception, and warns only of the first one")
  void repeatsAfterExceptions() {
    AtomicInteger runs = new AtomicInteger();
    try (PeriodicTask task = PeriodicTask.named("planned")) {
      task.start(
          Thread.ofPlatform(),
          SHORT,
          () -> {
            switch (runs.incrementAndGet() % 4) {
              case 1 -> throw new IOException("run " + runs);
              case 2 -> throw new IllegalStateException("run " + runs);
              case 3 -> throw new InterruptedException("the cause of a failed future");
              default -> Thread.currentThread().interrupt();
            }
          });
      await().until(() -> runs.get() > 12);
    }
    assertThat(warnings).containsExactly("the task planned failed");
  }

  @Test
  @DisplayName("A thread that the system refuses halts no node, but any other error does")
  void refusedThread() throws InterruptedException {
    List<Throwable> halts = new CopyOnWriteArrayList<>();
    Error broken = new NoClassDefFoundError("a planned failure");
    Thread node =
        Thread.ofPlatform()
            .start(() -> {
              PeriodicTask.haltWith((_, cause) -> halts.add(cause));
              PeriodicTask task = PeriodicTask.named("planned");
              for (Error error :
                  List.of(new OutOfMemoryError("unable to create native thread"), broken)) {
                task.run(() -> {
                  throw error;
                });
              }
            });
    node.join();

    assertThat(halts).containsExactly(broken);
  }

  @Test
  @DisplayName("Closing interrupts only an interruptible task, and its failure is no warning")
  void closing() throws InterruptedException {
    for (boolean interruptible : List.of(false, true)) {
      PeriodicTask task =
          interruptible ? PeriodicTask.interruptible("planned") : PeriodicTask.named("planned");
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      CompletableFuture<Boolean> closed = new CompletableFuture<>();
      CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
      task.start(
          Thread.ofVirtual(),
          SHORT,
          () -> {
            thread.complete(Thread.currentThread());
            interrupted.complete(closed.join() && Thread.interrupted());
            throw new IOException("the file is closed");
          });
      Thread running = thread.join();
      task.close();
      closed.complete(true);
      running.join();
      assertThat(interrupted).isCompletedWithValue(interruptible);
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("The interrupt of a step reaches the owner's loop")
  void keepsTheInterrupt() {
    Thread.currentThread().interrupt();
    PeriodicTask.interruptible("planned").run(new CountDownLatch(1)::await);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(warnings).isEmpty();
  }
}
