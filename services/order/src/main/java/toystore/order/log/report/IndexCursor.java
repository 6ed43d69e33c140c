package toystore.order.log.report;

import static toystore.order.log.report.TableSums.BLOCK_ROWS;

import java.util.BitSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the numbers of the rows that may match a query, and skips the rows that a {@link
 * TableIndex} rules out. The cursor can also return rows that do not match or do not exist yet, so
 * the caller must check each row. Not thread-safe.
 */
public final class IndexCursor {
  /**
   * The largest number of blocks that one call of {@link #next} skips. This bounds the time of a
   * call, so that the caller can keep its deadline.
   */
  private static final int MAX_SKIPPED_BLOCKS = 256;

  private final TableIndex index;
  private final Function<IndexBlock, @Nullable BitSet> matches;

  /**
   * The positions of the rows that may match, within the current block. The current block is the
   * block that contains the row with the number {@link #found}.
   */
  private BitSet rows = new BitSet();

  private long found = -1;

  /**
   * Creates a cursor over an index.
   *
   * @param matches returns the positions of the wanted rows of a block, or null if all rows are
   *     wanted
   */
  IndexCursor(TableIndex index, Function<IndexBlock, @Nullable BitSet> matches) {
    this.index = index;
    this.matches = matches;
  }

  /**
   * Returns the number of the first row at or after {@code from} that may match. {@code from} must
   * not be less than in the previous call.
   */
  public long next(long from) {
    for (int skipped = 0; found < from; skipped++) {
      long block = from / BLOCK_ROWS;
      if (found < block * BLOCK_ROWS) {
        rows = rowsOf(block);
      }
      int position = rows.nextSetBit((int) (from % BLOCK_ROWS));
      if (position >= 0) {
        found = block * BLOCK_ROWS + position;
      } else if (skipped == MAX_SKIPPED_BLOCKS) {
        found = from;
      } else {
        from = (block + 1) * BLOCK_ROWS;
      }
    }
    return found;
  }

  private BitSet rowsOf(long number) {
    BitSet wanted = new BitSet();
    int known = 0;
    IndexBlock block = index.block(number);
    BitSet matching = block == null ? null : matches.apply(block);
    if (block != null && matching != null) {
      wanted = matching;
      known = (int) (block.end() - number * BLOCK_ROWS);
    }
    wanted.set(known, BLOCK_ROWS);
    return wanted;
  }
}
