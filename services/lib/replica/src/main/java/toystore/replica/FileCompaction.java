package toystore.replica;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import toystore.db.storage.Database;
import toystore.node.timer.RestingTimer;

/**
 * Compacts an H2 file in small steps. A node configures H2 to write each commit to the file at
 * once, and in this mode H2 never frees the space of obsolete pages by itself.
 *
 * <p>H2 keeps all pages that a step rewrites in the heap until the next commit. With small steps,
 * these pages become garbage so soon that they do not reach the old generation.
 */
final class FileCompaction implements AutoCloseable {
  static final int SMALL_STEP_BYTES = 512 << 10;

  /**
   * The number of bytes that a large step rewrites. H2 skips each chunk of its file that is larger
   * than the step, so only a large step can compact the chunk of a large transaction.
   */
  static final int LARGE_STEP_BYTES = 8 << 20;

  /**
   * The number of consecutive small steps that must rewrite nothing before a large step is taken.
   */
  static final int IDLE_STEPS = 20;

  /**
   * The maximum number of small steps between two large steps. This many small steps take ten
   * minutes.
   */
  static final int MAX_SMALL_STEPS = 2_400;

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /**
   * The time between two steps while there is nothing to compact. The steps never stop completely,
   * because H2 frees the space of replaced data only after the file's next sync, and in an idle
   * node the steps trigger that sync.
   */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

  private final IntFunction<CompletableFuture<Boolean>> compact;
  private final LongSupplier commits;
  private final RestingTimer timer =
      new RestingTimer("compaction", INTERVAL, IDLE_INTERVAL, this::step);

  private long commitsAfterStep;

  /** Whether the last large step has rewritten nothing, and the file has not changed since. */
  private boolean finished;

  private int idleSteps;
  private int smallSteps;

  /**
   * Creates a compaction that takes no steps by itself.
   *
   * @param compact see {@link Database#compact}
   * @param commits see {@link Database#commits}
   */
  FileCompaction(IntFunction<CompletableFuture<Boolean>> compact, LongSupplier commits) {
    this.compact = compact;
    this.commits = commits;
  }

  /**
   * Starts to compact a file in the background. Closing the returned object stops the compaction.
   */
  static FileCompaction start(Database database) {
    FileCompaction compaction = new FileCompaction(database::compact, database::commits);
    compaction.timer.start();
    return compaction;
  }

  /**
   * Takes one step and waits for it, so that steps do not pile up behind a slow disk.
   *
   * @return whether further steps may find something to rewrite
   */
  boolean step() {
    idleSteps = rewrite(SMALL_STEP_BYTES) ? 0 : idleSteps + 1;
    smallSteps++;
    if (idleSteps == IDLE_STEPS || smallSteps == MAX_SMALL_STEPS) {
      idleSteps = 0;
      smallSteps = 0;
      finished = !rewrite(LARGE_STEP_BYTES);
    }
    return !finished;
  }

  private boolean rewrite(int bytes) {
    boolean rewritten = compact.apply(bytes).join();
    long now = commits.getAsLong();
    // Resume the compaction if this step has rewritten something, or if another transaction was
    // committed since the last step. The step itself counts as one commit.
    finished &= !rewritten && now == commitsAfterStep + 1;
    commitsAfterStep = now;
    return rewritten;
  }

  @Override
  public void close() {
    timer.close();
  }
}
