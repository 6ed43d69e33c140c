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
 * Tells whether a running store, or a backup that is being restored, contains a given row of
 * another backup. A row is an order or a journal record. Rows are compared by their running hash,
 * which also covers all earlier rows. So if one row matches, all rows before it match too.
 *
 * <p>If the store or the restored backup cannot be read, the methods throw an {@link
 * UncheckedIOException}. Callers treat a plain {@code IOException} as damage in the other backup.
 */
final class KeptRows implements Closeable {
  private final OrderHead head;
  private final long archived;
  private final CheckedRows<LoggedOrder> orders;
  private final CheckedRows<JournalRecord> records;
  private final Runnable progress;
  private long rowsRead;

  /**
   * @param archived the number of orders that the store has archived. They count as contained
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
