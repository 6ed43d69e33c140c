package toystore.replica;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import toystore.db.storage.Database;
import toystore.node.timer.RestingTimer;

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

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** An idle file still gets steps, because H2 frees replaced data only after a later sync. */
  private static final Duration REST = Duration.ofSeconds(5);

  private final IntFunction<CompletableFuture<Boolean>> compact;
  private final LongSupplier commits;
  private final RestingTimer timer = new RestingTimer("compaction", INTERVAL, REST, this::step);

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

  /** Compacts a file in the background until the result is closed. */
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
    // The step itself is one commit.
    finished &= !rewritten && now == commitsAfterStep + 1;
    commitsAfterStep = now;
    return rewritten;
  }

  @Override
  public void close() {
    timer.close();
  }
}
