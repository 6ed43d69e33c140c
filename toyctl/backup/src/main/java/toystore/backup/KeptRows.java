package toystore.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The rows that a store keeps: those of a running store, or of the backup from which a store is
 * being restored. A row is an order or a journal record. To find lost sales, callers read the rows
 * of other backups, and ask this class whether each row is among the kept rows. Rows are compared
 * by their running hash, which also covers all earlier rows. So if one row matches, all rows before
 * it match too.
 *
 * <p>If the kept rows cannot be read, the methods throw an {@link UncheckedIOException}. They avoid
 * a plain {@code IOException}, because callers would mistake it for damage in the other backup that
 * they are reading.
 */
final class KeptRows implements Closeable {
  private final OrderHead head;
  private final long archived;
  private final CheckedRows<LoggedOrder> orders;
  private final CheckedRows<JournalRecord> records;
  private final Runnable progress;
  private long rowsRead;

  /**
   * @param archived the number of orders that the store has archived. {@link #hasOrder} returns
   *     true for these orders without comparing their hashes
   */
  KeptRows(OrderHead head, long archived, RowSources sources, Runnable progress) {
    this.progress = progress;
    this.head = head;
    this.archived = archived;
    this.orders = sources.orders();
    this.records = sources.records();
  }

  static KeptRows of(BackupFiles files) {
    RowSources rows = new RowSources(_ -> {}).ordersOf(List.of(files)).recordsOf(List.of(files));
    return new KeptRows(files.manifest().head(), 0, rows, () -> {});
  }

  /**
   * Counts one row that the caller has read from a backup, and runs the progress callback once in
   * 100 rows.
   */
  void noteProgress() {
    if (rowsRead++ % 100 == 0) {
      progress.run();
    }
  }

  boolean hasOrder(long number, String hash) {
    return number < archived
        || (number < head.orders() && read(orders, number).hash().equals(hash));
  }

  boolean hasRecord(long number, String hash) {
    return number < 0 || (number < head.records() && read(records, number).hash().equals(hash));
  }

  private static <T> T read(CheckedRows<T> rows, long number) {
    try {
      return rows.read(number, _ -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new InterruptedIOException());
    }
  }

  @Override
  public void close() throws IOException {
    orders.close();
    records.close();
  }
}
