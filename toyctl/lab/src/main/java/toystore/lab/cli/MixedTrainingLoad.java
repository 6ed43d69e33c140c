package toystore.lab.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import toystore.internal.time.Deadline;
import toystore.lab.load.BenchRequest;
import toystore.lab.load.BenchRun;
import toystore.lab.load.LoadRun;
import toystore.lab.load.LoadStatistics;
import toystore.rehearsal.crowd.Crowd;
import toystore.toyctl.cli.extension.TrainingLoad;

/**
 * Sends all kinds of requests to a store during the training run from which the JVMs create their
 * ahead-of-time (AOT) caches. Failed requests are ignored, because the load only has to exercise
 * the code.
 */
final class MixedTrainingLoad implements TrainingLoad {
  /**
   * The number of clients that mix queries and purchases, and also the number of clients that send
   * checkouts.
   */
  private static final int CLIENTS = 2;

  /** The number of clients that only buy. */
  private static final int BUYERS = 24;

  /** The number of clients that simulate the rush of buyers at the opening of a sale. */
  private static final int CROWD = 100;

  /** The number of clients that only read products. */
  private static final int READERS = 4;

  private static final double READS_PER_SECOND = 400;

  /**
   * How long the load continues after the {@link Work} that the caller passed to {@link #run} has
   * ended. During this time the store's JVMs record the method profiles for their AOT caches. A
   * profile is usable only if its method was called many times.
   */
  private static final Duration TIME_AFTER_WORK = Duration.ofSeconds(15);

  /**
   * The length of one run of a {@link BenchRun}. Its clients repeat such runs until the load ends.
   */
  private static final Duration BENCH_RUN = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(100);

  @Override
  public void run(String frontEnd, Duration timeout, Work work)
      throws IOException, InterruptedException {
    AtomicBoolean ending = new AtomicBoolean();
    List<Thread> threads = new ArrayList<>();
    List<String> frontEnds = List.of(frontEnd);
    LoadRun mixed = new LoadRun(frontEnds, PRODUCTS, CLIENTS, 1.0, 0, timeout);
    threads.add(Thread.ofPlatform().start(() -> runMixed(mixed, ending)));
    threads.add(
        startBench(
            new BenchRun(frontEnds, PRODUCTS, BenchRequest.PURCHASE, BUYERS, null, timeout),
            ending));
    threads.add(
        startBench(
            new BenchRun(
                frontEnds, PRODUCTS, BenchRequest.READ, READERS, READS_PER_SECOND, timeout),
            ending));
    threads.add(
        startBench(
            new BenchRun(frontEnds, PRODUCTS, BenchRequest.CHECKOUT, CLIENTS, null, timeout),
            ending));

    try {
      work.run();
      // Start the rush of buyers only after the caller's work has ended. That work may start nodes,
      // and the buyers would take CPU time away from those nodes.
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
        .start(() -> {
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
      if (crowd.addProducts(_ -> !ending.get())) {
        crowd.buy(CROWD, Duration.ZERO, _ -> !ending.get());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void runMixed(LoadRun load, AtomicBoolean ending) {
    try {
      var _ = load.run(new LoadStatistics(), () -> !ending.get(), () -> true, _ -> {});
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
