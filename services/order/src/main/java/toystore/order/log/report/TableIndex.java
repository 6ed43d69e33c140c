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
 * Keeps an {@link IndexBlock} for each block of a table's rows; see
 * docs/internals/design/storage.md#indexes-and-sums. The newest one is in memory until its last row
 * commits. A block that is missing or damaged costs only time, because readers then get all its
 * rows.
 *
 * <p>Only the writer thread adds rows, one other thread fills gaps, and any thread may read.
 */
public final class TableIndex {
  /** Adds some of the written rows that a block lacks, or none if the next one is missing. */
  private interface Rows {
    void addTo(OpenBlock block, Connection connection) throws SQLException;
  }

  private final Database database;
  private final BlockTable table;
  private final Rows rows;

  /** Guarded by this. */
  private @Nullable OpenBlock open;

  /** No earlier block needs {@link #fillNext}, as far as readers have seen. */
  private final AtomicLong filled = new AtomicLong();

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
                block.next() + Math.min(block.room(), TableSums.STEP),
                (timeMs, name, cents, sold, _) -> block.addOrder(timeMs, name, cents, sold)));
  }

  static TableIndex ofJournal(Database database) {
    return new TableIndex(
        database,
        "journal",
        (block, connection) -> {
          for (JournalRecord record : JournalTables.from(connection, block.next())) {
            if (block.room() > 0 && record.number() == block.next()) {
              block.add(connection, record);
            }
          }
        });
  }

  /**
   * Notes a row that the transaction has inserted, unless earlier rows of its block are unknown.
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
    if (open.room() == 0) {
      table.put(transaction, open.number(), open.block().encode());
    }
  }

  /**
   * Builds the first block that is missing: in an older file, after damage, or the newest one after
   * a start. Returns false if there is nothing to do for now.
   */
  boolean fillNext() {
    long first = database.read(table::firstRow);
    long end = database.read(table::endOfRows);
    long number = Math.max(filled.get(), first / BLOCK_ROWS);
    while (number * BLOCK_ROWS < end && block(number) != null) {
      filled.set(number++);
    }
    if (number * BLOCK_ROWS >= end) {
      return false;
    }
    OpenBlock block = new OpenBlock(Math.max(first, number * BLOCK_ROWS));
    database.read(connection -> readOn(block, connection));
    // The writer reads only the rows that it has written meanwhile.
    return database.write(transaction -> finish(readOn(block, transaction), transaction)).join();
  }

  private OpenBlock readOn(OpenBlock block, Connection connection) throws SQLException {
    for (long before = -1; block.room() > 0 && block.next() > before; ) {
      before = block.next();
      rows.addTo(block, connection);
    }
    return block;
  }

  private synchronized boolean finish(OpenBlock block, Connection transaction) throws SQLException {
    if (block.room() == 0) {
      table.put(transaction, block.number(), block.block().encode());
    } else if (block.next() == table.endOfRows(transaction)) {
      open = block;
    }
    return block.room() == 0;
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
      filled.accumulateAndGet(number, Math::min);
    }
    return block;
  }

  /** Finds the rows with one of these hashes of {@link IndexKey}s. */
  public IndexCursor find(int... hashes) {
    int[] sorted = Arrays.stream(hashes).sorted().toArray();
    return new IndexCursor(this, block -> block.rowsWith(sorted));
  }

  /** Finds the blocks that have moved money on these days: their rows with a hash, or else all. */
  public IndexCursor onDays(SalesQuery days, int... hash) {
    return new IndexCursor(
        this,
        block ->
            !block.touches(days) ? new BitSet() : hash.length == 0 ? null : block.rowsWith(hash));
  }

  /**
   * Counts the money {@link ByLabel} of the block that begins at a row, if it knows no row beyond
   * the end.
   *
   * @return the first row that it has not counted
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
