package toystore.lab.load;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/**
 * The answers and latencies of all clients of a benchmark. Thread-safe.
 *
 * <p>All clients record into the same histograms, because a histogram takes 190 KB. With separate
 * histograms for each client, garbage collection would pause the clients long enough to distort the
 * latencies.
 */
final class BenchMeasurements {
  /** The largest latency, in microseconds, that the histograms can record. */
  private static final long LONGEST_US = TimeUnit.HOURS.toMicros(1);

  private final Histogram latency = new AtomicHistogram(LONGEST_US, 3);
  private final Histogram service = new AtomicHistogram(LONGEST_US, 3);
  private final Map<String, LongAdder> answers = new ConcurrentHashMap<>();

  /**
   * Records one request.
   *
   * @param answer the status of the response, or "no answer"
   * @param latencyNanos the time since the request was scheduled to be sent or, if the benchmark
   *     has no fixed rate, since it was sent
   * @param serviceNanos the time since the request was actually sent
   */
  void record(String answer, long latencyNanos, long serviceNanos) {
    answers.computeIfAbsent(answer, _ -> new LongAdder()).increment();
    latency.recordValue(micros(latencyNanos));
    service.recordValue(micros(serviceNanos));
  }

  private static long micros(long nanos) {
    return Math.clamp(nanos / 1_000, 0, LONGEST_US);
  }

  BenchReport.Latency latency() {
    return BenchReport.Latency.of(latency);
  }

  BenchReport.Latency service() {
    return BenchReport.Latency.of(service);
  }

  /**
   * Returns the number of requests for each response status or "no answer", sorted by that text.
   */
  Map<String, Long> answers() {
    Map<String, Long> counts = new TreeMap<>();
    answers.forEach((answer, count) -> counts.put(answer, count.sum()));
    return counts;
  }
}
