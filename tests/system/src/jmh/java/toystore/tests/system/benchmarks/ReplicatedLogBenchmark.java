package toystore.tests.system.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.raft.BuiltinLogEngine;
import toystore.tests.support.files.FileTrees;

/**
 * Measures barriers and submissions of 16 threads. All members of the group run in this JVM, with
 * real sockets and files.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Threads(16)
public class ReplicatedLogBenchmark extends BenchmarkSettings {
  /** The number of members. */
  @Param({"3", "5"})
  public int size;

  private final List<ReplicatedLog> logs = new ArrayList<>();
  private @Nullable Path directory;

  /** Starts the group, and waits until the member with the highest id leads. */
  @Setup
  public void start() throws IOException {
    Path home = Files.createTempDirectory("log-benchmark");
    directory = home;
    UUID id = UUID.randomUUID();
    List<Member> members = new ArrayList<>();
    for (int member = 1; member <= size; member++) {
      members.add(new Member("member-" + member, member, "127.0.0.1", freePort()));
    }
    for (Member self : members) {
      LogGroup group = new LogGroup(id, self, members);
      logs.add(
          new BuiltinLogEngine()
              .create(group, home.resolve(self.name()), LogPosition.NONE)
              .start(settings(self.id() == size), new NoState(), new NoListener()));
    }
    while (!leader().leads()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static LogSettings settings(boolean first) {
    return new LogSettings(
        Duration.ofSeconds(2),
        Duration.ofSeconds(4),
        first ? Duration.ofMillis(50) : Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        Duration.ofSeconds(2),
        64 << 20,
        100_000,
        0);
  }

  private ReplicatedLog leader() {
    return logs.getLast();
  }

  /** A barrier on the leader, as before each read of a product that is not in a cache. */
  @Benchmark
  public Object onLeader() {
    return leader().barrier().thenApply(done -> this).join();
  }

  /** A barrier on a follower, as before each listing of orders. */
  @Benchmark
  public Object onFollower() {
    return logs.getFirst().barrier().thenApply(done -> this).join();
  }

  /** A submission of a small command. */
  @Benchmark
  public Object submit() {
    return leader().submit(new byte[100]).join();
  }

  /** Stops the group and deletes its files. */
  @TearDown
  public void stop() throws IOException {
    logs.forEach(ReplicatedLog::close);
    if (directory != null) {
      FileTrees.delete(directory);
    }
  }

  /** A state machine that ignores all commands. */
  private static final class NoState implements ReplicatedState {
    private volatile LogPosition position = LogPosition.NONE;

    @Override
    public LogPosition recoveredPosition() {
      return position;
    }

    @Override
    public Object apply(LogPosition at, byte[] command) {
      position = at;
      return at;
    }

    @Override
    public void skip(LogPosition at) {
      position = at;
    }

    @Override
    public CompletableFuture<LogPosition> persist() {
      return CompletableFuture.completedFuture(position);
    }

    @Override
    public LogPosition install(String leader) throws IOException {
      throw new IOException("no member deletes entries that another member needs");
    }
  }

  private static final class NoListener implements LogListener {
    @Override
    public void fatal(String message, @Nullable Throwable cause) {
      throw new UncheckedIOException(new IOException(message, cause));
    }
  }
}
