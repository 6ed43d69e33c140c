package toystore.lab.load;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures latency and throughput. All clients send the same kind of request.
 *
 * <p>With a given rate, the load is an open loop. Each request is due at a time that does not
 * depend on earlier responses, and the latency of the request is measured from that time. If the
 * store pauses for a second, the latencies of all requests that are due in that second include the
 * pause. In a closed loop, each client waits for a response before it sends the next request. A
 * closed loop would measure the pause only in the few requests that are in progress (Tene's
 * "coordinated omission").
 */
public final class BenchRun {
  private final List<URI> frontEnds;
  private final List<String> products;
  private final BenchRequest request;
  private final int clients;
  private final @Nullable Double rate;
  private final Duration timeout;

  /**
   * Creates a benchmark without starting it.
   *
   * @param frontEnds the URLs of the front ends, over which the clients are distributed
   * @param products the names of the products to read or buy
   * @param rate the number of requests that all clients together send each second, or null for a
   *     closed loop
   * @param timeout the time limit of one request
   */
  public BenchRun(
      List<String> frontEnds,
      List<String> products,
      BenchRequest request,
      int clients,
      @Nullable Double rate,
      Duration timeout) {
    this.frontEnds = frontEnds.stream().map(URI::create).toList();
    this.products = List.copyOf(products);
    this.request = request;
    this.clients = clients;
    this.rate = rate;
    this.timeout = timeout;
  }

  /**
   * Runs all clients for the given duration, or until {@code endsEarly} is true. The clock starts
   * only after every client has tried to connect. Otherwise, starting the clients would delay the
   * first requests, and that delay would be counted as latency of the store.
   */
  public BenchReport run(Duration duration, BooleanSupplier endsEarly) throws InterruptedException {
    BenchMeasurements measurements = new BenchMeasurements();
    CountDownLatch prepared = new CountDownLatch(clients);
    CompletableFuture<BenchClient.Schedule> schedule = new CompletableFuture<>();
    List<Thread> threads = new ArrayList<>(clients);
    long begin;
    try {
      for (int i = 0; i < clients; i++) {
        threads.add(start(i, measurements, prepared, schedule));
      }
      prepared.await();
    } finally {
      // Publish the schedule even after an interrupt, because the clients would otherwise wait for
      // it forever.
      begin = System.nanoTime();
      schedule.complete(
          new BenchClient.Schedule(begin, begin + duration.toNanos(), clients, rate, endsEarly));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    return report(measurements, Math.min(seconds, duration.toNanos() / 1e9), seconds);
  }

  private Thread start(
      int index,
      BenchMeasurements measurements,
      CountDownLatch prepared,
      CompletableFuture<BenchClient.Schedule> schedule) {
    URI frontEnd = frontEnds.get(index % frontEnds.size());
    List<BenchRequest.Iteration> requests =
        IntStream.range(0, products.size())
            .mapToObj(i -> request.iteration(frontEnd, products, i))
            .toList();
    BenchClient client = new BenchClient(index, frontEnd, requests, timeout, measurements);
    Runnable work =
        () -> {
          try {
            client.prepare();
          } finally {
            prepared.countDown();
          }
          client.run(schedule.join());
        };
    return Thread.ofPlatform().daemon().name("bench-" + index).start(work);
  }

  private BenchReport report(BenchMeasurements measurements, double loadSeconds, double seconds) {
    BenchReport.Latency latency = measurements.latency();
    long due = rate == null ? latency.count() : Math.round(rate * loadSeconds);
    return new BenchReport(
        request.name().toLowerCase(Locale.ROOT),
        clients,
        rate,
        seconds,
        measurements.answers(),
        Math.max(0, due - latency.count()),
        latency,
        measurements.service());
  }
}
