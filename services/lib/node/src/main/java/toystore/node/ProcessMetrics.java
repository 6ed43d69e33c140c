package toystore.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.ProcessCertificate;
import toystore.node.metrics.Meters;

/**
 * The metrics of a node's process: Micrometer's standard ones, and those with the names of
 * Prometheus' own clients, which the shipped dashboards and alerts read.
 */
final class ProcessMetrics {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String RESIDENT = "VmRSS:";

  private ProcessMetrics() {}

  static PrometheusMeterRegistry registry() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.config().meterFilter(new PoolNames());
    return registry;
  }

  /**
   * Names Micrometer's series for each memory pool {@code jvm_memory_pool_*}. Under the same name
   * as the totals of heap and non-heap, they would double every sum.
   */
  private static final class PoolNames implements MeterFilter {
    @Override
    public Meter.Id map(Meter.Id id) {
      return id.getTag("id") == null
          ? id
          : id.withName(id.getName().replace("jvm.memory.", "jvm.memory.pool."));
    }
  }

  static void bindTo(MeterRegistry registry) {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmGcMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    bindMemory(registry, ManagementFactory.getMemoryMXBean());
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      Meters.counterOf(
          registry,
          "jvm.gc.collections",
          "Garbage collections.",
          collector,
          GarbageCollectorMXBean::getCollectionCount,
          "gc",
          collector.getName());
      Meters.counterOf(
          registry,
          "jvm.gc.seconds",
          "Time that garbage collections took.",
          collector,
          gc -> gc.getCollectionTime() / 1e3,
          "gc",
          collector.getName());
    }
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Meters.gauge(registry, "jvm.threads", "Platform threads.", threads::getThreadCount);
    Meters.gauge(
        registry,
        "toystore.clock.seconds",
        "The wall clock of the node, as seconds since 1970.",
        () -> System.currentTimeMillis() / 1e3);
    bindProcess(registry);
  }

  static void bindCertificate(MeterRegistry registry, @Nullable ProcessCertificate certificate) {
    Meters.gauge(
        registry,
        "toystore.certificate.expiry.seconds",
        "The end of the certificate of the node, as seconds since 1970; +Inf without one.",
        () ->
            certificate == null
                ? Double.POSITIVE_INFINITY
                : certificate.expiry().toEpochMilli() / 1e3);
  }

  private static void bindMemory(MeterRegistry registry, MemoryMXBean memory) {
    memoryGauge(registry, "jvm.memory.used.bytes", "Memory in use.", memory, MemoryUsage::getUsed);
    memoryGauge(
        registry,
        "jvm.memory.committed.bytes",
        "Memory that the JVM has reserved from the operating system.",
        memory,
        MemoryUsage::getCommitted);
    Meters.gauge(
        registry,
        "jvm.memory.max.bytes",
        "The largest size that the heap may reach.",
        () -> memory.getHeapMemoryUsage().getMax(),
        "area",
        "heap");
  }

  private static void memoryGauge(
      MeterRegistry registry,
      String name,
      String help,
      MemoryMXBean memory,
      Function<MemoryUsage, Long> value) {
    Meters.gauge(
        registry, name, help, () -> value.apply(memory.getHeapMemoryUsage()), "area", "heap");
    Meters.gauge(
        registry, name, help, () -> value.apply(memory.getNonHeapMemoryUsage()), "area", "nonheap");
  }

  private static void bindProcess(MeterRegistry registry) {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      Meters.counterOf(
          registry,
          "process.cpu.seconds",
          "Processor time that the process has used.",
          system,
          os -> os.getProcessCpuTime() / 1e9);
      Meters.gauge(
          registry,
          "process.open.fds",
          "Open file descriptors: files and connections.",
          system::getOpenFileDescriptorCount);
      Meters.gauge(
          registry,
          "process.max.fds",
          "The largest number of open file descriptors.",
          system::getMaxFileDescriptorCount);
    }
    Meters.gauge(
        registry,
        "process.resident.memory.bytes",
        "Physical memory that the process occupies.",
        ProcessMetrics::residentBytes);
  }

  /** Returns the resident memory, or NaN if the system does not report it as Linux does. */
  private static double residentBytes() {
    try (Stream<String> lines = Files.lines(STATUS)) {
      // A line such as "VmRSS:     151436 kB".
      return lines
          .filter(line -> line.startsWith(RESIDENT))
          .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024.0)
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException | UncheckedIOException _) {
      return Double.NaN;
    }
  }
}
