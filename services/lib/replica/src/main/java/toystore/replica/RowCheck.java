package toystore.replica;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.RowChecksums;
import toystore.db.storage.RowChecksums.TableBlock;
import toystore.internal.message.ChecksumProgress;
import toystore.node.rpc.CallContext;
import toystore.node.timer.RestingTimer;
import toystore.runtime.cluster.NodeCalls;

/**
 * Checks the rows of a replica against their {@link RowChecksums}: slowly and repeatedly in the
 * background, and quickly for {@code toyctl verify}. Each checksum covers a <i>block</i> of
 * consecutive rows of one table.
 */
public final class RowCheck implements AutoCloseable {
  private static final Duration STEP = Duration.ofSeconds(1);

  /** The time before the first pass over all tables, and roughly the time between two passes. */
  private static final Duration PAUSE_BETWEEN_PASSES = Duration.ofMinutes(1);

  private static final int BLOCKS_PER_REQUEST = 64;

  private final RowChecksums checksums;
  private final int blocksPerStep;
  private final Consumer<Throwable> onDamage;
  private final RestingTimer timer =
      new RestingTimer("row-check", STEP, PAUSE_BETWEEN_PASSES, this::step);

  /** The block of rows at which the next step continues, or null before the first step. */
  private @Nullable TableBlock next;

  /**
   * The block up to which this pass checks the current table in steps. It was the table's newest
   * block when the pass reached the table.
   */
  private TableBlock last = TableBlock.FIRST;

  private int stepsToSkip;

  /**
   * Creates a check that has not started.
   *
   * @param rowsPerSecond the speed of the background check; 0 turns the background check off
   */
  public RowCheck(RowChecksums checksums, int rowsPerSecond, Consumer<Throwable> onDamage) {
    this.checksums = checksums;
    this.blocksPerStep = Math.ceilDiv(rowsPerSecond, RowChecksums.BLOCK_ROWS);
    this.onDamage = onDamage;
  }

  void start() {
    if (blocksPerStep > 0) {
      timer.start();
    }
  }

  /**
   * Checks the next blocks of rows. During the pause between two passes, checks nothing and returns
   * false.
   */
  public boolean step() {
    if (stepsToSkip > 0) {
      stepsToSkip--;
      return false;
    }
    try {
      TableBlock after = check(next == null ? checksums.randomBlock() : next);
      next = Objects.requireNonNullElse(after, TableBlock.FIRST);
      stepsToSkip = after == null ? RestingTimer.RUNS_BEFORE_REST : 0;
    } catch (DamagedFileException e) {
      onDamage.accept(e);
    }
    return true;
  }

  /**
   * Checks the blocks of one step. Returns the block at which to continue, or null after the last
   * table.
   *
   * <p>A table can grow faster than it is checked, so a pass might never get to the next table. The
   * blocks that are added while a table is being checked are therefore left for the next pass.
   */
  private @Nullable TableBlock check(TableBlock from) {
    if (!from.table().equals(last.table())) {
      last = checksums.newest(from.table(), 1);
    }
    // Once the pass is beyond the block "last", take one final step in this table: check from the
    // table's newest block to its very end. That also detects stray rows after the last block that
    // has a checksum.
    return from.block() <= last.block()
        ? checksums.check(from, blocksPerStep)
        : checksums.check(checksums.newest(from.table(), 1), Integer.MAX_VALUE);
  }

  /**
   * Checks the blocks for one request of {@code toyctl verify}. If they are damaged, the node halts
   * only after it has sent the reply, so that the operator learns of the damage.
   */
  ChecksumProgress answer(NodeCalls.CheckFrom from, CallContext call) {
    long block = from.block() == 0 ? TableBlock.FIRST.block() : from.block();
    try {
      TableBlock after =
          checksums.check(
              new TableBlock(Objects.requireNonNullElse(from.table(), ""), block),
              BLOCKS_PER_REQUEST);
      return after == null
          ? new ChecksumProgress(null, 0, null)
          : new ChecksumProgress(after.table(), Math.max(0, after.block()), null);
    } catch (DamagedFileException e) {
      call.afterReply(() -> onDamage.accept(e));
      return new ChecksumProgress(null, 0, e.getMessage());
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
