package toystore.db.raft.simulation;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import toystore.tests.support.simulation.Simulation;

/** Three members on one host. A follower that stops or dies delays no commit. */
public final class SharedHostWorld implements LongFunction<Simulation> {
  /** Says that new entries have not made the leader connect to a dead follower more often. */
  static final String PAUSE_KEPT = "pause kept";

  private static final int KILLED = 1;
  private static final int STOPPED = 2;
  private static final int COMMANDS = 20;
  private static final int STOP_MS = 1_000;

  /** Enough for a request and a sync. */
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
    QuietGroup.sleep(5 * PROMPT_MS);
    bothFollowersGetEntries();
    stoppedFollowerDelaysNothing();
    entriesCauseNoAttemptsToConnect();
    Simulation.current().end();
  }

  private void bothFollowersGetEntries() {
    for (int i = 0; i < COMMANDS; i++) {
      submit();
    }
    QuietGroup.sleep(PROMPT_MS);
    check(lag(KILLED) == 0 && lag(STOPPED) == 0, "a follower has not got the last entries in time");
  }

  private void stoppedFollowerDelaysNothing() {
    submit();
    Simulation.current().suspend(group.process(STOPPED), TimeUnit.MILLISECONDS.toNanos(STOP_MS));
    for (int i = 0; i < COMMANDS; i++) {
      submit();
    }
  }

  private void entriesCauseNoAttemptsToConnect() {
    QuietGroup.sleep(2 * STOP_MS);
    Simulation.current().kill(group.process(KILLED));
    // The leader has then reached its longest pause between two attempts.
    QuietGroup.sleep(2 * STOP_MS);
    long before = refusals();
    for (int i = 0; i < COMMANDS; i++) {
      submit();
    }
    if (refusals() - before <= 1) {
      Simulation.current().trace(PAUSE_KEPT, 0);
    }
  }

  private static long refusals() {
    return Objects.requireNonNull(Simulation.current().totals().get("refusal"));
  }

  private void submit() {
    QuietGroup.complete(group.log(QuietGroup.LEADER).submit(new byte[] {1}), PROMPT_MS);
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
