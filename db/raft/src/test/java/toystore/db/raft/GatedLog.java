package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.tests.support.ports.TestPorts;

/** A real log of one member, whose state applies no command while the test keeps a gate shut. */
public final class GatedLog implements AutoCloseable {
  private static final LogSettings SETTINGS =
      new LogSettings(
          Duration.ofMillis(300),
          Duration.ofMillis(600),
          Duration.ofMillis(20),
          Duration.ofSeconds(1),
          Duration.ofSeconds(5),
          1 << 20,
          1_000_000,
          0);

  private final List<String> fatal = new CopyOnWriteArrayList<>();
  private final ReplicatedLog log;
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private volatile boolean reached;

  /** Starts the log, and waits until its member leads. */
  public GatedLog(Path directory, ReplicatedState state) throws IOException {
    Member self = new Member("alone", 1, "127.0.0.1", TestPorts.next());
    log =
        new BuiltinLogEngine()
            .create(
                new LogGroup(UUID.randomUUID(), self, List.of(self)), directory, LogPosition.NONE)
            .start(SETTINGS, new Gated(state), (what, cause) -> fatal.add(what + ": " + cause));
    await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10)).until(log::leads);
  }

  public ReplicatedLog log() {
    return log;
  }

  public void shut() {
    gate = new CountDownLatch(1);
  }

  public void open() {
    gate.countDown();
  }

  /** Whether the latest command has found the gate shut. */
  public boolean isReached() {
    return reached;
  }

  @Override
  public void close() {
    open();
    log.close();
    assertThat(fatal).isEmpty();
  }

  private final class Gated implements ReplicatedState {
    private final ReplicatedState state;

    Gated(ReplicatedState state) {
      this.state = state;
    }

    /** While the gate is shut, {@link #apply} blocks, so the submitting thread must not call it. */
    @Override
    public boolean applyMayBlock() {
      return gate.getCount() > 0;
    }

    @Override
    public Object apply(LogPosition position, byte[] command) {
      reached = gate.getCount() > 0;
      try {
        assertThat(gate.await(60, TimeUnit.SECONDS)).as("the gate was opened").isTrue();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      return state.apply(position, command);
    }

    @Override
    public LogPosition recoveredPosition() {
      return state.recoveredPosition();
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
  }
}
