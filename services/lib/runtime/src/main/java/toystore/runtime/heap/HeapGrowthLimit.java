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
 * Keeps the heap small, although its maximum size is large, by triggering full garbage collections.
 *
 * <p>Even with the JVM profile {@code small}, the maximum heap is sized for the worst case: the
 * largest number of products in a catalog, Apache Ratis in an order replica, and thousands of
 * connections in a front end. Left alone, the serial garbage collector would let the heap grow to
 * that maximum before it collects the old generation.
 */
public final class HeapGrowthLimit implements AutoCloseable {
  /**
   * The smallest usage of the old generation, in bytes, above which this class triggers a full
   * collection.
   */
  private static final long MIN_THRESHOLD_BYTES = 20L << 20;

  private static final long INTERVAL_MS = 1_000;

  /**
   * The memory pool of the old generation, or empty if the JVM does not use the serial garbage
   * collector. The pool is cached because finding it costs more than a whole check of the heap.
   */
  private static final Optional<MemoryPoolMXBean> OLD_GENERATION =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals("Tenured Gen"))
          .findFirst();

  /**
   * How long the process is considered busy after a garbage collection, as a number of periodic
   * heap checks. While the process is busy, its old generation may grow twice as large as usual
   * before this class triggers a full collection.
   */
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
   * Creates an instance that runs no periodic checks. The caller invokes {@link #enforce} itself.
   *
   * @param used returns the number of bytes in use in the old generation
   * @param collections returns the number of garbage collections so far. While this number grows,
   *     the process is considered busy
   * @param collect runs a full garbage collection
   */
  HeapGrowthLimit(LongSupplier used, LongSupplier collections, Runnable collect) {
    this.collections = collections;
    this.used = used;
    this.collect = collect;
  }

  /**
   * Checks the heap of this process every second until the returned object is closed. The check
   * does nothing unless the JVM uses the serial garbage collector.
   *
   * <p>While the process is busy (see {@link #BUSY_CHECKS}), the heap may grow twice as large as
   * usual before a check triggers a full collection. The reason is that a full collection pauses
   * all requests. On saturated cores, the pause can last as long as a Raft election timeout.
   *
   * @param rush returns whether the process is handling a sudden peak of sales. It is called before
   *     each check, and the check is skipped if it returns true
   */
  public static HeapGrowthLimit startExceptIn(BooleanSupplier rush) {
    return start(collections(), rush);
  }

  /** Starts the checks like {@link #startExceptIn}, but never skips a check. */
  public static HeapGrowthLimit startForReplica() {
    return startExceptIn(() -> false);
  }

  /**
   * Starts the checks for a process that can tolerate the pause of a full collection at any time.
   * The threshold for a collection is therefore never doubled, even if the process is busy.
   */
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

  /** Returns whether this process uses the serial garbage collector. */
  public static boolean hasSerialCollector() {
    return OLD_GENERATION.isPresent();
  }

  /** Runs a task on the thread that runs the periodic checks. */
  public void execute(Runnable task) {
    timer.execute(() -> checks.run(task::run));
  }

  /**
   * Returns the number of bytes in use in the old generation, or 0 if the JVM does not use the
   * serial garbage collector.
   */
  static long oldGenerationBytes() {
    return OLD_GENERATION.map(pool -> pool.getUsage().getUsed()).orElse(0L);
  }

  /**
   * Runs a full collection if the old generation has grown to more than twice its size after the
   * last collection, and beyond {@link #MIN_THRESHOLD_BYTES}. This threshold is doubled while the
   * process is busy.
   */
  void enforce() {
    long now = used.getAsLong();
    // If the usage has dropped, the JVM has collected garbage by itself. Use the lower value as the
    // new baseline.
    usedAfterCollection = Math.min(usedAfterCollection, now);
    long collected = collections.getAsLong();
    busyChecks = collected != seenCollections ? BUSY_CHECKS : Math.max(0, busyChecks - 1);
    seenCollections = collected;
    if (now > (busyChecks > 0 ? 2 : 1) * Math.max(MIN_THRESHOLD_BYTES, 2 * usedAfterCollection)) {
      collect.run();
      usedAfterCollection = used.getAsLong();
    }
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
