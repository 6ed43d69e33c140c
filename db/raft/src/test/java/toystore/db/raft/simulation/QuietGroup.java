package toystore.db.raft.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.BuiltinLogEngine;
import toystore.tests.support.conformance.FixedState;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.simulation.SimulatedConnections;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/**
 * Three simulated members with the ids 1 to 3. Member 3 becomes the leader. It sends a heartbeat
 * only once a second, so a heartbeat does not hide that an operation has got stuck.
 */
final class QuietGroup {
  static final int LEADER = 3;
  private static final long MAX_NANOS = 60_000_000_000L;

  private final List<Member> members;
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final ReplicatedLog[] logs = new ReplicatedLog[3];

  private static final class Listener implements LogListener {
    @Override
    public void fatal(String message, @Nullable Throwable cause) {
      Simulation.current().fail(new AssertionError(message, cause));
    }
  }

  /** Creates a group whose members have the hosts that this function returns for their ids. */
  QuietGroup(IntFunction<String> hosts) {
    members =
        IntStream.rangeClosed(1, logs.length)
            .mapToObj(
                m -> new Member("m" + m, m, hosts.apply(m), SimulatedConnections.FIRST_PORT + m))
            .toList();
  }

  /** Starts a process for each member. The followers wait for this time before they start. */
  void start(Simulation simulation, int followerDelayMs) {
    for (Member member : members) {
      SimulatedProcess process = simulation.newProcess(member.id());
      processes.add(process);
      simulation.start(
          process,
          "main",
          () -> {
            sleep(member.id() == LEADER ? 0 : followerDelayMs);
            start(member);
          });
    }
  }

  private void start(Member self) {
    LogGroup group = new LogGroup(new UUID(1, 2), self, members);
    logs[self.id() - 1] =
        new BuiltinLogEngine()
            .create(group, new SimulatedDisk().root().resolve("raft"), LogPosition.NONE)
            .start(settings(self), new FixedState(LogPosition.NONE), new Listener());
  }

  /** The member with the highest id starts the first election. */
  private static LogSettings settings(Member member) {
    return new LogSettings(
        Duration.ofSeconds(2),
        Duration.ofSeconds(4),
        Duration.ofMillis(member.id() == LEADER ? 50 : 3_000),
        Duration.ofSeconds(60),
        Duration.ofSeconds(1),
        1 << 20,
        1_000_000,
        0);
  }

  ReplicatedLog log(int id) {
    return logs[id - 1];
  }

  SimulatedProcess process(int id) {
    return processes.get(id - 1);
  }

  /** Waits until the leader leads, and all members know it. */
  void awaitLeader() {
    awaitTrue(() -> logs[LEADER - 1] != null && log(LEADER).leads());
    awaitTrue(() -> Arrays.stream(logs).allMatch(QuietGroup::knowsLeader));
  }

  private static boolean knowsLeader(@Nullable ReplicatedLog log) {
    return log != null && log.status().leader() != null;
  }

  static void awaitTrue(BooleanSupplier condition) {
    long end = Simulation.current().now() + MAX_NANOS;
    while (!condition.getAsBoolean()) {
      if (Simulation.current().now() > end) {
        throw new AssertionError("the world does not end");
      }
      sleep(1);
    }
  }

  /** Waits for an operation, and fails if it takes longer than this limit. */
  static void complete(CompletableFuture<?> operation, int limitMs) {
    try {
      var _ = operation.get(limitMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("an operation has not ended after " + limitMs + " ms", e);
    } catch (ExecutionException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  static void sleep(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
