package toystore.lab.load;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** The counters and latencies of one run of {@code toyctl load}, for all clients together. */
public final class LoadStatistics {
  /**
   * The largest latency, in microseconds, that the histograms can record. No request takes longer,
   * because no timeout is longer.
   */
  private static final long LONGEST = TimeUnit.DAYS.toMicros(1);

  final LongAdder queries = new LongAdder();
  final LongAdder orders = new LongAdder();
  final LongAdder outOfStock = new LongAdder();
  final LongAdder errors = new LongAdder();
  final LongAdder retries = new LongAdder();
  final LongAdder verified = new LongAdder();
  final LongAdder mismatches = new LongAdder();
  private final Histogram query = new ConcurrentHistogram(LONGEST, 3);
  private final Histogram buy = new ConcurrentHistogram(LONGEST, 3);
  private final Histogram order = new ConcurrentHistogram(LONGEST, 3);

  void recordQuery(Duration time) {
    record(query, time);
  }

  void recordPurchase(Duration time) {
    record(buy, time);
  }

  void recordOrderQuery(Duration time) {
    record(order, time);
  }

  private static void record(Histogram histogram, Duration time) {
    histogram.recordValue(Math.min(LONGEST, TimeUnit.NANOSECONDS.toMicros(time.toNanos())));
  }

  /** Adds the counters and latencies of a run that has ended. */
  public void add(LoadStatistics other) {
    queries.add(other.queries.sum());
    orders.add(other.orders.sum());
    outOfStock.add(other.outOfStock.sum());
    errors.add(other.errors.sum());
    retries.add(other.retries.sum());
    verified.add(other.verified.sum());
    mismatches.add(other.mismatches.sum());
    query.add(other.query);
    buy.add(other.buy);
    order.add(other.order);
  }

  /** Returns the number of purchases that have been answered with an order number so far. */
  public long orders() {
    return orders.sum();
  }

  /** Returns the current counts as one line of text. */
  public String text() {
    return queries.sum()
        + " queries, "
        + orders.sum()
        + " orders, "
        + outOfStock.sum()
        + " out of stock, "
        + errors.sum()
        + " errors";
  }

  public LoadReport report(int clients, long seed, Duration elapsed) {
    return new LoadReport(
        queries.sum(),
        orders.sum(),
        outOfStock.sum(),
        errors.sum(),
        verified.sum(),
        mismatches.sum(),
        retries.sum(),
        clients,
        seed,
        elapsed.toMillis() / 1e3,
        new LoadReport.Latencies(latency(query), latency(buy), latency(order)));
  }

  private static LoadReport.Latency latency(Histogram histogram) {
    return new LoadReport.Latency(
        histogram.getTotalCount(),
        histogram.getValueAtPercentile(50) / 1e3,
        histogram.getValueAtPercentile(90) / 1e3,
        histogram.getValueAtPercentile(99) / 1e3,
        histogram.getMaxValue() / 1e3);
  }
}
