package toystore.toyctl.cli.training;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import toystore.client.Deadline;
import toystore.client.rehearsal.Crowd;
import toystore.toyctl.chaos.load.BenchRequest;
import toystore.toyctl.chaos.load.BenchRun;
import toystore.toyctl.chaos.load.LoadRun;
import toystore.toyctl.chaos.load.LoadStatistics;

/**
 * The load on a store that runs only to create AOT caches. Failed requests are ignored, because
 * only the AOT caches matter.
 */
final class TrainingLoad {
  static final String PRODUCTS =
      """
      name,price,quantity
      Tux,15.99,1000000000
      Whale,9.99,1000000000
      Fox,7.50,1000000000
      Lego,29.00,1000000000
      """;

  private static final List<String> NAMES = List.of("Tux", "Whale", "Fox", "Lego");

  /** The number of clients that each send all kinds of requests. */
  private static final int CLIENTS = 2;

  /** The number of clients that only buy. */
  private static final int BUYERS = 24;

  /** The number of clients that behave like the buyers at an opening. */
  private static final int CROWD = 100;

  /** The number of clients that only read products. */
  private static final int READERS = 4;

  private static final double READS_PER_SECOND = 400;

  /**
   * How long the load continues after the {@link Work} has ended. The store must run its code
   * often, because the JVM cannot use a profile of only a few calls.
   */
  private static final Duration TIME_AFTER_WORK = Duration.ofSeconds(15);

  /** The interval at which buyers and readers check whether they must end. */
  private static final Duration BENCH_RUN = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(100);

  private TrainingLoad() {}

  /** Work that runs while the store is under load. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs the work while the store is under load, and then continues the load for {@link
   * #TIME_AFTER_WORK}.
   *
   * @param timeout the time limit for each request
   */
  static void run(String frontEnd, Duration timeout, Work work)
      throws IOException, InterruptedException {
    AtomicBoolean ending = new AtomicBoolean();
    List<Thread> threads = new ArrayList<>();
    List<String> frontEnds = List.of(frontEnd);
    LoadRun mixed = new LoadRun(frontEnds, NAMES, CLIENTS, 1.0, 0, timeout);
    threads.add(Thread.ofPlatform().start(() -> runMixed(mixed, ending)));
    threads.add(
        startBench(
            new BenchRun(frontEnds, NAMES, BenchRequest.PURCHASE, BUYERS, null, timeout), ending));
    threads.add(
        startBench(
            new BenchRun(frontEnds, NAMES, BenchRequest.READ, READERS, READS_PER_SECOND, timeout),
            ending));
    threads.add(
        startBench(
            new BenchRun(frontEnds, NAMES, BenchRequest.CHECKOUT, CLIENTS, null, timeout), ending));

    try {
      work.run();
      // Earlier, the crowd would take the cores from the nodes that start.
      threads.add(Thread.ofPlatform().start(() -> runOpening(new Crowd(frontEnd, null), ending)));
      Deadline end = Deadline.in(TIME_AFTER_WORK);
      while (!end.passed()) {
        end.pause(POLL);
      }
    } finally {
      ending.set(true);
      for (Thread thread : threads) {
        thread.join();
      }
    }
  }

  private static Thread startBench(BenchRun bench, AtomicBoolean ending) {
    return Thread.ofPlatform()
        .start(
            () -> {
              try {
                while (!ending.get()) {
                  var _ = bench.run(BENCH_RUN, ending::get);
                }
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private static void runOpening(Crowd crowd, AtomicBoolean ending) {
    try {
      if (crowd.addProducts(() -> !ending.get())) {
        var _ = crowd.buy(CROWD, Duration.ZERO, () -> !ending.get());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void runMixed(LoadRun load, AtomicBoolean ending) {
    try {
      var _ = load.run(new LoadStatistics(), () -> !ending.get(), () -> true);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
