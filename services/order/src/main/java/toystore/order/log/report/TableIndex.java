package toystore.order.log.report;

import static toystore.order.log.report.TableSums.BLOCK_ROWS;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.Database;
import toystore.internal.stored.journal.JournalRecord;
import toystore.order.journal.JournalTables;
import toystore.protocol.api.SalesQuery;

/**
 * A search index over the orders or over the journal; see
 * docs/internals/design/storage.md#indexes-and-sums. It has one {@link IndexBlock} for each block
 * of {@link TableSums#BLOCK_ROWS} consecutive rows. The index of the newest block stays in memory,
 * and is stored in the transaction that writes the block's last row.
 *
 * <p>If the index of a block is missing or damaged, queries only become slower, because they then
 * read all rows of that block.
 *
 * <p>Only the thread that writes to H2 adds rows. One other thread builds the missing blocks, and
 * any thread may read.
 */
public final class TableIndex {
  /**
   * Reads the next few rows of a block from H2, and adds them to the block's index. It adds nothing
   * if the next row is not in H2.
   */
  private interface Rows {
    void addTo(OpenBlock block, Connection connection) throws SQLException;
  }

  private final Database database;
  private final BlockTable table;
  private final Rows rows;

  /**
   * The index of the newest block, or null if it has not been built yet. Guarded by {@code this}.
   */
  private @Nullable OpenBlock open;

  /**
   * The block at which {@link #fillNext} resumes its search for missing blocks. A reader that finds
   * an earlier block missing or damaged lowers this number.
   */
  private final AtomicLong nextBlockToCheck = new AtomicLong();

  private TableIndex(Database database, String table, Rows rows) {
    this.database = database;
    this.table = new BlockTable(table + "_index", table);
    this.rows = rows;
  }

  static TableIndex ofOrders(Database database) {
    return new TableIndex(
        database,
        "orders",
        (block, connection) ->
            RevenueTables.orders(
                connection,
                block.next(),
                block.next() + Math.min(block.remainingRows(), TableSums.STEP),
                (timeMs, name, cents, sold, _) -> block.addOrder(timeMs, name, cents, sold)));
  }

  static TableIndex ofJournal(Database database) {
    return new TableIndex(
        database,
        "journal",
        (block, connection) -> {
          for (JournalRecord record : JournalTables.from(connection, block.next())) {
            if (block.remainingRows() > 0 && record.number() == block.next()) {
              block.add(connection, record);
            }
          }
        });
  }

  /**
   * Indexes a row that the transaction has inserted. Does nothing if the earlier rows of the same
   * block are not indexed in memory; {@link #fillNext} builds such a block later.
   */
  synchronized void add(Connection transaction, long number, Consumer<OpenBlock> row)
      throws SQLException {
    if (number % BLOCK_ROWS == 0) {
      open = new OpenBlock(number);
    }
    if (open == null || open.next() != number) {
      open = null;
      return;
    }
    row.accept(open);
    if (open.remainingRows() == 0) {
      table.put(transaction, open.number(), open.block().encode());
    }
  }

  /**
   * Builds the index of the first block that has none. A block lacks its index if an older release
   * wrote the file, if the stored index is damaged, or if it is the newest block and the replica
   * has restarted. Returns false if there is nothing more to do for now.
   */
  boolean fillNext() {
    long first = database.read(table::firstRow);
    long end = database.read(table::endOfRows);
    long number = Math.max(nextBlockToCheck.get(), first / BLOCK_ROWS);
    while (number * BLOCK_ROWS < end && block(number) != null) {
      nextBlockToCheck.set(number++);
    }
    if (number * BLOCK_ROWS >= end) {
      return false;
    }
    OpenBlock block = new OpenBlock(Math.max(first, number * BLOCK_ROWS));
    database.read(connection -> readRemainingRows(block, connection));
    // Finish the block's index on the thread that writes to H2. The read above has done most of the
    // work, so that thread only has to index the few rows that were inserted since.
    return database
        .write(transaction -> finish(readRemainingRows(block, transaction), transaction))
        .join();
  }

  private OpenBlock readRemainingRows(OpenBlock block, Connection connection) throws SQLException {
    for (long before = -1; block.remainingRows() > 0 && block.next() > before; ) {
      before = block.next();
      rows.addTo(block, connection);
    }
    return block;
  }

  private synchronized boolean finish(OpenBlock block, Connection transaction) throws SQLException {
    if (block.remainingRows() == 0) {
      table.put(transaction, block.number(), block.block().encode());
    } else if (block.next() == table.endOfRows(transaction)) {
      open = block;
    }
    return block.remainingRows() == 0;
  }

  @Nullable IndexBlock block(long number) {
    synchronized (this) {
      if (open != null && open.number() == number) {
        return open.block();
      }
    }
    IndexBlock block =
        database
            .read(connection -> table.get(connection, number))
            .map(encoded -> IndexBlock.decode(number, encoded))
            .orElse(null);
    if (block == null) {
      nextBlockToCheck.accumulateAndGet(number, Math::min);
    }
    return block;
  }

  /**
   * Returns a cursor over the rows that are indexed under one of these hashes from {@link
   * IndexKey#of}.
   */
  public IndexCursor find(int... hashes) {
    int[] sorted = Arrays.stream(hashes).sorted().toArray();
    return new IndexCursor(this, block -> block.rowsWith(sorted));
  }

  /**
   * Returns a cursor that skips the blocks in which no money moved on the given days. In the
   * remaining blocks, it returns the rows that are indexed under the given hash, or all rows if no
   * hash is given.
   */
  public IndexCursor onDays(SalesQuery days, int... hash) {
    return new IndexCursor(
        this,
        block ->
            !block.touches(days) ? new BitSet() : hash.length == 0 ? null : block.rowsWith(hash));
  }

  /**
   * Passes the precomputed takings of the block that begins at row {@code from} to a counter. The
   * takings are the block's money, added up by way of payment; see {@link ByLabel}. Counts nothing
   * if no block begins at that row, or if the block has no index. Also counts nothing if the
   * takings include rows outside {@code [from, end)}.
   *
   * @return the number of the first row that was not counted, which is {@code from} if nothing was
   *     counted
   */
  public long countTakings(long from, long end, UnitCounter each) {
    IndexBlock block = from % BLOCK_ROWS == 0 ? block(from / BLOCK_ROWS) : null;
    if (block == null || block.end() > end) {
      return from;
    }
    SumBlock.decode(block.takings(), each);
    return block.end();
  }
}
