package toystore.db.raft.simulation;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import toystore.tests.simulation.Simulation;

/**
 * Three members on one host. The leader may keep entries back from the follower that the majority
 * does not need, but only briefly, and not while the other follower has stopped.
 */
public final class SharedHostWorld implements LongFunction<Simulation> {
  /** Counts the commands after which the spare follower lacked at least three entries. */
  static final String KEPT_BACK = "kept back";

  /** Says that new entries have not made the leader connect to a dead follower more often. */
  static final String PAUSE_KEPT = "pause kept";

  private static final int SPARE = 1;
  private static final int NEEDED = 2;
  static final int COMMANDS = 20;
  private static final int STOP_MS = 1_000;

  /** The longest delay of an entry, 10 ms, and the time for a request and a sync. */
  private static final int LATE_MS = 14;

  /** Enough for a request and a sync, but not for a delayed request. */
  private static final int PROMPT_MS = 3;

  private final QuietGroup group = new QuietGroup(_ -> "127.0.0.1");

  /** Runs one world. Call this method once for each object. */
  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    simulation.preempt(1 + simulation.random().nextInt(1000));
    simulation.network().setLatency(100_000, 0);
    for (int id = 1; id <= QuietGroup.LEADER; id++) {
      simulation.disks().setMaxSyncNanos(id, 200_000);
    }
    group.start(simulation, 0);
    simulation.start(group.process(QuietGroup.LEADER), "client", this::run);
    simulation.run();
    return simulation;
  }

  private void run() {
    group.awaitLeader();
    QuietGroup.sleep(LATE_MS);
    spareFollowerGetsEntriesTogether();
    spareFollowerReplacesStoppedOne();
    entriesCauseNoAttemptsToConnect();
    Simulation.current().end();
  }

  private void spareFollowerGetsEntriesTogether() {
    for (int i = 0; i < COMMANDS; i++) {
      submit(PROMPT_MS);
      if (lag(SPARE) >= 3) {
        Simulation.current().trace(KEPT_BACK, i);
      }
    }
    QuietGroup.sleep(LATE_MS);
    check(lag(SPARE) == 0, "the spare follower has not got the last entries in time");
  }

  private void spareFollowerReplacesStoppedOne() {
    submit(PROMPT_MS);
    Simulation.current().suspend(group.process(NEEDED), TimeUnit.MILLISECONDS.toNanos(STOP_MS));
    long slowUntil = Simulation.current().now() + TimeUnit.MILLISECONDS.toNanos(LATE_MS);
    while (Simulation.current().now() < slowUntil) {
      submit(LATE_MS);
    }
    for (int i = 0; i < COMMANDS; i++) {
      submit(PROMPT_MS);
    }
  }

  private void entriesCauseNoAttemptsToConnect() {
    QuietGroup.sleep(2 * STOP_MS);
    Simulation.current().kill(group.process(SPARE));
    // The leader has then reached its longest pause between two attempts.
    QuietGroup.sleep(2 * STOP_MS);
    long before = refusals();
    for (int i = 0; i < COMMANDS; i++) {
      submit(PROMPT_MS);
    }
    if (refusals() - before <= 1) {
      Simulation.current().trace(PAUSE_KEPT, 0);
    }
  }

  private static long refusals() {
    return Objects.requireNonNull(Simulation.current().totals().get("refusal"));
  }

  private void submit(int limitMs) {
    QuietGroup.complete(group.log(QuietGroup.LEADER).submit(new byte[] {1}), limitMs);
  }

  private long lag(int id) {
    return Objects.requireNonNull(group.log(QuietGroup.LEADER).status().lag().get("m" + id));
  }

  private static void check(boolean holds, String failure) {
    if (!holds) {
      throw new AssertionError(failure);
    }
  }
}
