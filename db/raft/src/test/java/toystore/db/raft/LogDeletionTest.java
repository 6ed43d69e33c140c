package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedState;
import toystore.tests.support.conformance.FixedState;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.ports.TestPorts;

/** A member deletes log entries only if its state machine has made their changes durable. */
@Timeout(180)
class LogDeletionTest {
  private static final int ENTRIES = 300;
  private static final LogSettings SETTINGS =
      new LogSettings(
          Duration.ofSeconds(5),
          Duration.ofSeconds(10),
          Duration.ofMillis(50),
          Duration.ofSeconds(60),
          Duration.ofSeconds(1),
          4096,
          20,
          0);

  /** A state machine whose disk is full at first. */
  private static final class StateOnFullDisk extends FixedState {
    private volatile boolean full = true;
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile LogPosition applied = LogPosition.NONE;

    StateOnFullDisk() {
      super(LogPosition.NONE);
    }

    @Override
    public Object apply(LogPosition position, byte[] command) {
      applied = position;
      return position;
    }

    @Override
    public void skip(LogPosition position) {
      applied = position;
    }

    @Override
    public CompletableFuture<LogPosition> persist() {
      attempts.incrementAndGet();
      return full
          ? CompletableFuture.failedFuture(new IOException("No space left on device"))
          : CompletableFuture.completedFuture(applied);
    }
  }

  // Published bug that this test would find:
  // - On a full disk, a member deletes log entries although the snapshot could not be written.
  //   https://github.com/baidu/braft/pull/461
  @Test
  @DisplayName("A member deletes no log entries while its state machine cannot write to the disk")
  void nothingIsDeletedWhileTheDiskIsFull() throws IOException {
    Member self = new Member("member-1", 1, "127.0.0.1", TestPorts.next());
    LogGroup group = new LogGroup(new UUID(0, 1), self, List.of(self));
    Path directory = new SimulatedDisk().root().resolve("raft");
    StateOnFullDisk state = new StateOnFullDisk();

    run(group, directory, state);
    assertThat(state.attempts.get()).isGreaterThan(5);
    assertThat(StartedNode.open(group, directory).firstIndex()).isZero();

    state.full = false;
    run(group, directory, state);
    assertThat(StartedNode.open(group, directory).firstIndex()).isGreaterThan(ENTRIES);
  }

  /** Starts the member, submits commands, and stops the member. */
  private static void run(LogGroup group, Path directory, ReplicatedState state)
      throws IOException {
    try (RaftNode node = StartedNode.start(group, directory, SETTINGS, state)) {
      await().until(node::leads);
      for (int i = 0; i < ENTRIES; i++) {
        TestGroup.get(node.submit(new byte[100]));
      }
    }
  }
}
