package toystore.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * The upper bounds of a timer's histogram buckets. They are chosen here, because Micrometer's
 * default would create 70 buckets for each timer.
 */
public record TimerBuckets(List<Duration> bounds) {
  /** For requests of clients. */
  public static final TimerBuckets REQUEST =
      ofMillis(0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000);

  /**
   * For each step of a checkout. The alert for slow checkouts depends on the bucket that ends at
   * one second.
   */
  public static final TimerBuckets CHECKOUT = ofMillis(5, 20, 100, 500, 1_000, 2_000, 10_000);

  /** For each route of a listener, with few buckets because there are many routes. */
  public static final TimerBuckets ROUTE = ofMillis(1, 5, 20, 100, 500, 2_000, 10_000);

  /** For a step inside a node, such as an fsync. */
  public static final TimerBuckets STEP =
      ofMillis(0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 300, 1_000);

  private static TimerBuckets ofMillis(double... bounds) {
    return new TimerBuckets(
        DoubleStream.of(bounds).mapToObj(ms -> Duration.ofNanos(Math.round(ms * 1e6))).toList());
  }

  /**
   * Registers a timer with these buckets; see {@link Meters} for the name and the help text.
   *
   * @param labels alternating names and values
   */
  public Timer timer(MeterRegistry registry, String name, String help, String... labels) {
    return Timer.builder(name)
        .description(help)
        .tags(labels)
        .serviceLevelObjectives(bounds.toArray(Duration[]::new))
        .register(registry);
  }
}
