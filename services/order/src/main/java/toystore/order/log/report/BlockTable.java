package toystore.order.log.report;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;

/**
 * An H2 table that stores one summary, as a byte array, for each block of {@link
 * TableSums#BLOCK_ROWS} consecutive rows of a source table. Each stored summary ends with a
 * checksum over the summary and the block's number.
 *
 * @param name the name of the table of summaries
 * @param rows the name of the source table
 */
record BlockTable(String name, String rows) {
  /**
   * Stores the summary of a block. Also deletes the summaries of the blocks whose source rows have
   * all been archived and dropped.
   */
  void put(Connection transaction, long number, byte[] value) throws SQLException {
    byte[] block = Arrays.copyOf(value, value.length + Integer.BYTES);
    ByteBuffer.wrap(block).putInt(value.length, checksum(number, value));
    Sql.update(transaction, "MERGE INTO " + name + " KEY(number) VALUES (?, ?)", number, block);
    long firstKept = firstRow(transaction) / TableSums.BLOCK_ROWS;
    Sql.update(transaction, "DELETE FROM " + name + " WHERE number < ?", firstKept);
  }

  /** Returns the summary of a block, or an empty result if the summary is missing or damaged. */
  Optional<byte[]> get(Connection connection, long number) throws SQLException {
    String sql = "SELECT block FROM " + name + " WHERE number = ?";
    for (byte[] block : Sql.list(connection, sql, row -> row.getBytes(1), number)) {
      int length = block.length - Integer.BYTES;
      byte[] value = Arrays.copyOf(block, Math.max(0, length));
      if (length >= 0 && ByteBuffer.wrap(block).getInt(length) == checksum(number, value)) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** Returns the number of the first row of the source table, or 0 if that table is empty. */
  long firstRow(Connection connection) throws SQLException {
    return Database.queryNumber(connection, "SELECT MIN(number) FROM " + rows);
  }

  /**
   * Returns one more than the number of the source table's last row, or 0 if that table is empty.
   */
  long endOfRows(Connection connection) throws SQLException {
    return Database.queryNumber(connection, "SELECT MAX(number) + 1 FROM " + rows);
  }

  private static int checksum(long number, byte[] value) {
    CRC32C checksum = new CRC32C();
    checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
    checksum.update(value);
    return (int) checksum.getValue();
  }
}
