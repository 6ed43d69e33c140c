package toystore.order.log.report;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Consumer;
import toystore.db.storage.Database;

/**
 * Keeps the sums of each whole block of a table's rows; see
 * docs/internals/design/storage.md#indexes-and-sums. Only the writer thread adds rows, and any
 * thread may read.
 *
 * <p>A replica keeps nothing between two pages of a report, so any other one can continue.
 *
 * <p>A block commits with its last row, and never changes. It takes a few bytes for a concert, and
 * about 25 for each order if no product repeats. A report reads single rows where a block is
 * incomplete, partly archived, or damaged.
 *
 * <p>A block has the sold units by product, price and quarter of an hour, which fits the days of
 * every time zone. Reading every row instead is too slow while the store sells. The front end adds
 * the blocks up, because it has the larger heap.
 */
public final class TableSums {
  public static final int BLOCK_ROWS = 4_096;

  /** The rows of one query. H2 keeps a whole result in memory. */
  public static final int STEP = 512;

  private static final int BLOCKS_PER_TRANSACTION = 16;
  private static final System.Logger LOG = System.getLogger(TableSums.class.getName());

  /** A method of {@link RevenueTables}. */
  private interface Rows {
    long read(Connection connection, long from, long end, UnitCounter each) throws SQLException;
  }

  private final BlockTable table;
  private final Rows rows;

  /** Has the rows from {@link #first} until {@link #next}, which are in one block. */
  private SumBlock open = new SumBlock();

  private long first;
  private long next;

  private TableSums(Database database, String table, Rows rows) {
    this.table = new BlockTable(table + "_sums", table);
    this.rows = rows;
    addMissingBlocks(database);
  }

  static TableSums ofOrders(Database database) {
    return new TableSums(database, "orders", RevenueTables::orders);
  }

  static TableSums ofJournal(Database database) {
    return new TableSums(database, "journal", RevenueTables::cancellations);
  }

  /** Only an older file lacks some. An interrupted call keeps the blocks that it has committed. */
  private void addMissingBlocks(Database database) {
    long begin =
        database.readForLog(connection ->
            Math.max(
                Database.queryNumber(connection, "SELECT MAX(number) + 1 FROM " + table.name()),
                Math.ceilDiv(table.firstRow(connection), BLOCK_ROWS)));
    long end = database.readForLog(table::endOfRows) / BLOCK_ROWS;
    if (begin < end) {
      LOG.log(
          Level.INFO,
          "adding up "
              + (end - begin) * BLOCK_ROWS
              + " rows of the table "
              + table.rows()
              + " for reports");
    }
    for (long block = begin; block < end; block += BLOCKS_PER_TRANSACTION) {
      long from = block;
      database
          .write(transaction -> {
            for (long number = from;
                number < Math.min(from + BLOCKS_PER_TRANSACTION, end);
                number++) {
              write(transaction, number, new SumBlock(), (number + 1) * BLOCK_ROWS);
            }
            return true;
          })
          .join();
    }
  }

  /** Counts a row that the transaction has inserted. */
  void add(Connection transaction, long number, Consumer<UnitCounter> row) throws SQLException {
    // A start, or a catch-up that skips archived orders, begins inside a block.
    if (number != next || number % BLOCK_ROWS == 0) {
      open = new SumBlock();
      first = number;
    }
    row.accept(open);
    next = number + 1;
    if (next % BLOCK_ROWS == 0) {
      write(transaction, number / BLOCK_ROWS, open, first);
    }
  }

  /**
   * Writes a block, unless one of its rows is archived.
   *
   * @param counted has the block's rows from {@code countedFrom} on
   */
  private void write(Connection transaction, long number, SumBlock counted, long countedFrom)
      throws SQLException {
    for (long row = number * BLOCK_ROWS; row < countedFrom; row += STEP) {
      long end = Math.min(row + STEP, countedFrom);
      if (rows.read(transaction, row, end, counted) < end) {
        return;
      }
    }
    table.put(transaction, number, counted.encode());
  }

  /** Where a step through single rows ends, so that it never passes the start of a block. */
  public static long endOfStep(long from, long end) {
    return Math.min((from / STEP + 1) * STEP, end);
  }

  /**
   * Counts a whole block from its sums if it can, and otherwise the written rows of one step.
   *
   * @return the first row that it has not counted
   */
  public long read(Connection connection, long from, long end, UnitCounter each)
      throws SQLException {
    if (from % BLOCK_ROWS == 0 && from + BLOCK_ROWS <= end) {
      Optional<byte[]> block = table.get(connection, from / BLOCK_ROWS);
      if (block.isPresent()) {
        SumBlock.decode(block.get(), each);
        return from + BLOCK_ROWS;
      }
    }
    return rows.read(connection, from, endOfStep(from, end), each);
  }
}
