package toystore.runtime.heap;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import toystore.db.log.threads.PeriodicTask;

/**
 * Keeps a heap small although its maximum is large. With the JVM profile {@code small}, the maximum
 * heap of a catalog has room for the largest number of products, that of an order replica for
 * Apache Ratis, and that of a front end for thousands of connections. The serial garbage collector
 * would let every such heap grow to its maximum before it looks for garbage in the old generation.
 */
public final class HeapGrowthLimit implements AutoCloseable {
  /** Below this number of bytes in the old generation, this class starts no collection. */
  private static final long SMALL = 20L << 20;

  private static final long INTERVAL_MS = 1_000;

  /** Only the serial garbage collector has this pool. Finding it costs more than a whole check. */
  private static final Optional<MemoryPoolMXBean> OLD_GENERATION =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals("Tenured Gen"))
          .findFirst();

  /** A process counts as busy for this number of checks after the JVM has collected garbage. */
  static final int BUSY_CHECKS = 5;

  private final LongSupplier used;
  private final LongSupplier collections;
  private final Runnable collect;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("heap-limit").factory());
  private final PeriodicTask checks = PeriodicTask.named("heap-limit");
  private long usedAfterCollection;
  private long seenCollections;
  private int busyChecks;

  /**
   * Creates a limit that only {@link #enforce} checks.
   *
   * @param used returns the number of bytes in the old generation
   * @param collections returns a number that grows while the process should not be stopped
   * @param collect removes all garbage from the heap
   */
  HeapGrowthLimit(LongSupplier used, LongSupplier collections, Runnable collect) {
    this.collections = collections;
    this.used = used;
    this.collect = collect;
  }

  /**
   * Checks the heap of this process every second until the result is closed. With another garbage
   * collector than the serial one, the check does nothing.
   *
   * <p>The heap may grow twice as large while the process is busy. A full collection stops all
   * requests, and on saturated cores for as long as an election timeout.
   *
   * @param rush is asked before each check, which is omitted if the answer is true
   */
  public static HeapGrowthLimit startExceptIn(BooleanSupplier rush) {
    return start(collections(), rush);
  }

  /** Like {@link #startExceptIn}, for a process without a rush. */
  public static HeapGrowthLimit startForReplica() {
    return startExceptIn(() -> false);
  }

  /** For a process that a full collection may stop at any time. */
  public static HeapGrowthLimit startForClient() {
    return start(() -> 0, () -> false);
  }

  private static LongSupplier collections() {
    List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    return () -> collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
  }

  private static HeapGrowthLimit start(LongSupplier collections, BooleanSupplier rush) {
    HeapGrowthLimit limit =
        new HeapGrowthLimit(HeapGrowthLimit::oldGenerationBytes, collections, System::gc);
    limit.timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    PeriodicTask.Step check =
        () -> {
          if (!rush.getAsBoolean()) {
            limit.enforce();
          }
        };
    limit.timer.scheduleWithFixedDelay(
        () -> limit.checks.run(check), INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    return limit;
  }

  /** Whether this process has the serial garbage collector. */
  public static boolean hasSerialCollector() {
    return OLD_GENERATION.isPresent();
  }

  /** Runs a task on the thread of the checks. */
  public void execute(Runnable task) {
    timer.execute(() -> checks.run(task::run));
  }

  /** The number of bytes in the old generation of the serial garbage collector, or 0. */
  static long oldGenerationBytes() {
    return OLD_GENERATION.map(pool -> pool.getUsage().getUsed()).orElse(0L);
  }

  /** Collects garbage if the old generation contains twice as much as after the last collection. */
  void enforce() {
    long now = used.getAsLong();
    // A smaller number shows that the JVM has collected garbage by itself.
    usedAfterCollection = Math.min(usedAfterCollection, now);
    long collected = collections.getAsLong();
    busyChecks = collected != seenCollections ? BUSY_CHECKS : Math.max(0, busyChecks - 1);
    seenCollections = collected;
    if (now > (busyChecks > 0 ? 2 : 1) * Math.max(SMALL, 2 * usedAfterCollection)) {
      collect.run();
      usedAfterCollection = used.getAsLong();
    }
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
