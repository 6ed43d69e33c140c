package toystore.order.log.report;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Consumer;
import toystore.db.storage.Database;

/**
 * Precomputed sums over the orders or over the journal, for revenue reports; see
 * docs/internals/design/storage.md#indexes-and-sums. Reading every row for a report would be too
 * slow while the store is selling.
 *
 * <p>For each complete block of {@link #BLOCK_ROWS} consecutive rows, this class stores the ordered
 * or cancelled units by product, price and quarter of an hour. Quarters of an hour can be added up
 * to days in every time zone. The sums of a block are committed together with its last row, and
 * never change. They take a few bytes if all orders are for the same product, as for a concert.
 * They take about 25 bytes for each order if no product repeats. If a block is incomplete or partly
 * archived, or if its sums are damaged, a report reads the block's rows instead.
 *
 * <p>The front end fetches the sums in pages and adds them up, because it has a larger heap than a
 * replica. A replica keeps no state between two pages, so any other replica can serve the next
 * page.
 *
 * <p>Only the thread that writes to H2 adds rows, and any thread may read.
 */
public final class TableSums {
  public static final int BLOCK_ROWS = 4_096;

  /**
   * The largest number of rows that one query reads. It is limited because H2 keeps a whole result
   * in memory.
   */
  public static final int STEP = 512;

  private static final int BLOCKS_PER_TRANSACTION = 16;
  private static final System.Logger LOG = System.getLogger(TableSums.class.getName());

  /**
   * Counts the rows in {@code [from, end)}, and returns the number of the first row that it has not
   * counted. {@link RevenueTables} has the implementations.
   */
  private interface Rows {
    long read(Connection connection, long from, long end, UnitCounter each) throws SQLException;
  }

  private final BlockTable table;
  private final Rows rows;

  /**
   * The sums of the rows from {@link #first} up to, but not including, {@link #next}. All these
   * rows belong to the newest block.
   */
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

  /**
   * Computes and stores the sums of the complete blocks that have no sums yet. Such blocks only
   * exist in a file from an older release. If this method is interrupted, the blocks that it has
   * already committed are kept.
   */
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

  /**
   * Adds a row that the transaction has inserted to the sums, and stores the sums if the row
   * completes a block.
   */
  void add(Connection transaction, long number, Consumer<UnitCounter> row) throws SQLException {
    // Begin new sums at the start of a block, and also if the previous row was not counted here.
    // That happens in the middle of a block after a restart, or after a catch-up that skipped
    // archived orders.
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
   * Completes and stores the sums of a full block. The block's rows before {@code countedFrom} have
   * not been counted yet, so this method first reads them from H2. Stores nothing if one of these
   * rows cannot be read, for example because it is archived.
   *
   * @param counted the sums of the block's rows from {@code countedFrom} on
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

  /**
   * Returns the exclusive end of the rows that one query should read, beginning with row {@code
   * from}. That is the next multiple of {@link #STEP}, or {@code end} if it comes first. So a query
   * never crosses into the next block, whose stored sums can be used instead.
   */
  public static long endOfStep(long from, long end) {
    return Math.min((from / STEP + 1) * STEP, end);
  }

  /**
   * Counts the first rows in {@code [from, end)}. If the range begins with a whole block that has
   * stored sums, this method counts that block from its sums. Otherwise it reads up to {@link
   * #STEP} rows from H2.
   *
   * @return the number of the first row that was not counted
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
