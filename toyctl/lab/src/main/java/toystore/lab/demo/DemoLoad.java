package toystore.lab.demo;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.lab.load.BenchRequest;
import toystore.lab.load.BenchRun;

/** Clients that read and buy products at a moderate rate, and that can be stopped and started. */
final class DemoLoad implements AutoCloseable {
  private static final int CLIENTS = 8;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The duration for which the clients are started. It is longer than any demo, so they run until
   * they are stopped.
   */
  private static final Duration FOREVER = Duration.ofDays(365);

  /**
   * The number of product queries for each purchase. A typical store also has several times more
   * queries than purchases.
   */
  private static final int QUERIES_PER_PURCHASE = 3;

  private final List<String> frontEnds;
  private final List<String> products;
  private final double purchasesPerSecond;
  private @Nullable Run run;

  /** The stop flag of the clients that one call of {@code start()} has started. */
  private static final class Run {
    volatile boolean ends;
  }

  DemoLoad(List<String> frontEnds, List<String> products, double purchasesPerSecond) {
    this.frontEnds = List.copyOf(frontEnds);
    this.products = List.copyOf(products);
    this.purchasesPerSecond = purchasesPerSecond;
  }

  synchronized boolean isRunning() {
    return run != null;
  }

  double purchasesPerSecond() {
    return purchasesPerSecond;
  }

  synchronized void start() {
    if (run == null) {
      Run started = new Run();
      run = started;
      start(started, BenchRequest.PURCHASE, purchasesPerSecond);
      start(started, BenchRequest.READ, QUERIES_PER_PURCHASE * purchasesPerSecond);
    }
  }

  private void start(Run period, BenchRequest request, double rate) {
    BenchRun clients = new BenchRun(frontEnds, products, request, CLIENTS, rate, TIMEOUT);
    Thread.ofVirtual()
        .name("demo-load")
        .start(() -> {
          try {
            // Ignore the report of the run. The demo's console already shows how the store answers
            // the clients.
            var _ = clients.run(FOREVER, () -> period.ends);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  synchronized void stop() {
    if (run != null) {
      run.ends = true;
      run = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}
