package toystore.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Registers counters and gauges. Each one needs a help text, which is also its text in
 * docs/reference/metrics.md. A name such as {@code toystore.cache.hits} becomes {@code
 * toystore_cache_hits_total} in Prometheus. If the value has a unit, the name ends with the unit.
 */
public final class Meters {
  private Meters() {}

  /**
   * Registers a counter, or returns the counter that already has this name and these labels.
   *
   * @param labels alternating names and values
   */
  public static Counter counter(
      MeterRegistry registry, String name, String help, String... labels) {
    return Counter.builder(name).description(help).tags(labels).register(registry);
  }

  /**
   * Registers a counter whose value another object keeps.
   *
   * @param value reads a value that never decreases
   * @param labels alternating names and values
   */
  public static <T> void counterOf(
      MeterRegistry registry,
      String name,
      String help,
      T source,
      ToDoubleFunction<T> value,
      String... labels) {
    FunctionCounter.builder(name, source, value).description(help).tags(labels).register(registry);
  }

  /**
   * Registers a gauge. Each scrape reads the value.
   *
   * @param labels alternating names and values
   */
  public static void gauge(
      MeterRegistry registry, String name, String help, Supplier<Number> value, String... labels) {
    Gauge.builder(name, value).description(help).tags(labels).register(registry);
  }
}
