package toystore.db.raft.simulation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import toystore.tests.support.simulation.Simulation;

/**
 * Three members without faults. In each round, one thread submits a command, and others read at
 * almost the same moment. All of this must end within a time that is much shorter than the time
 * between two heartbeats. If a thread forgets to wake another one, only the next heartbeat or the
 * next round repairs this, so the world fails.
 */
public final class PromptWorld implements LongFunction<Simulation> {
  private static final int ROUNDS = 50;
  private static final int MAX_START_NANOS = 500_000;
  private static final int LIMIT_MS = 100;

  /** On one host, the delayed requests to a follower would repair some forgotten wake-ups. */
  private final QuietGroup group = new QuietGroup(id -> "127.0.0." + id);

  private final AtomicInteger unfinished = new AtomicInteger();

  /** Runs one world. Call this method once for each object. */
  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    simulation.preempt(1 + simulation.random().nextInt(1000));
    simulation.network().setLatency(10_000L << simulation.random().nextInt(7), 0);
    group.start(simulation, 0);
    simulation.start(simulation.newProcess(0), "world", this::run);
    simulation.run();
    return simulation;
  }

  private void run() {
    group.awaitLeader();
    for (int i = 0; i < ROUNDS; i++) {
      start(3, () -> group.log(3).submit(new byte[] {1}));
      start(3, () -> group.log(3).barrier());
      for (int reads = 0; reads < 3; reads++) {
        start(2, () -> group.log(2).barrier());
        start(1, () -> group.log(1).barrier());
      }
      QuietGroup.awaitTrue(() -> unfinished.get() == 0);
    }
    Simulation.current().end();
  }

  /** Starts an operation at a random moment, on a thread of its own. */
  private void start(int member, Supplier<CompletableFuture<?>> operation) {
    unfinished.incrementAndGet();
    Simulation simulation = Simulation.current();
    simulation.start(
        group.process(member),
        "client",
        () -> {
          LockSupport.parkNanos(simulation.random().nextInt(MAX_START_NANOS));
          QuietGroup.complete(operation.get(), LIMIT_MS);
          unfinished.decrementAndGet();
        });
  }
}
