package toystore.node.replica;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import toystore.db.storage.Database;

/**
 * Compacts an H2 file in small steps. In a node, H2 writes each commit to the file at once, and
 * therefore does not free the space of dead pages by itself.
 *
 * <p>H2 keeps all pages of a step in the heap until the next commit. After a small step, these
 * pages become garbage so soon that they do not reach the old generation.
 */
final class FileCompaction implements AutoCloseable {
  static final int SMALL_STEP_BYTES = 512 << 10;

  /** H2 skips a chunk that is larger than the step, so a large transaction needs a large step. */
  static final int LARGE_STEP_BYTES = 8 << 20;

  /** A large step follows when this number of small steps in a row have rewritten nothing. */
  static final int IDLE_STEPS = 20;

  /** A large step also follows after this number of small steps, which take ten minutes. */
  static final int MAX_SMALL_STEPS = 2_400;

  private static final System.Logger LOG = System.getLogger(FileCompaction.class.getName());
  private static final long INTERVAL_MS = 250;
  private static final long FIRST_STEP_MS = 5_000;

  private final IntFunction<CompletableFuture<Boolean>> compact;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("compaction").factory());
  private int idleSteps;
  private int smallSteps;

  /**
   * Creates a compaction that takes no steps by itself.
   *
   * @param compact see {@link Database#compact}
   */
  FileCompaction(IntFunction<CompletableFuture<Boolean>> compact) {
    this.compact = compact;
  }

  /** Compacts a file in the background until the result is closed. */
  static FileCompaction start(Database database) {
    FileCompaction compaction = new FileCompaction(database::compact);
    compaction.timer.scheduleWithFixedDelay(
        compaction::step, FIRST_STEP_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    return compaction;
  }

  /** Takes one step and waits for it, so that steps do not pile up behind a slow disk. */
  void step() {
    try {
      idleSteps = compact.apply(SMALL_STEP_BYTES).join() ? 0 : idleSteps + 1;
      smallSteps++;
      if (idleSteps == IDLE_STEPS || smallSteps == MAX_SMALL_STEPS) {
        idleSteps = 0;
        smallSteps = 0;
        var _ = compact.apply(LARGE_STEP_BYTES).join();
      }
    } catch (CompletionException e) {
      // Unless the node is stopping, it halts, because the writer thread also reports this failure.
      if (!timer.isShutdown()) {
        LOG.log(Level.WARNING, "cannot compact the database", e.getCause());
      }
    }
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
