package toystore.order.log.catchup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.JournalFile;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.table.OrderRowChange;
import toystore.replica.MissedStateFetcher;

/**
 * Reads orders from a backup for a replica that is being restored. The replica installs them like
 * orders from another replica, so it checks the running hash of each order.
 */
public final class OrderBackup implements MissedStateFetcher.Source<OrderPage.Key, OrderPage> {
  private final Path directory;
  private @Nullable OrderFileReader reader;
  private @Nullable JournalFile journal;

  /** Creates a source for the backup in a directory. No file is opened until the first fetch. */
  public OrderBackup(Path directory) {
    this.directory = directory;
  }

  /**
   * Returns the next page: first the pages of journal records, and then the pages of orders. The
   * backup's files can only be read sequentially, so the caller must fetch the pages in sequence.
   *
   * @throws IOException if the backup is damaged or lacks orders
   */
  @Override
  public OrderPage fetch(String member, OrderPage.Key known) throws IOException {
    BackupFiles backup = BackupFiles.open(directory);
    BackupManifest.Orders expected = backup.manifest().orders();
    BackupManifest.Journal stated = backup.manifest().journal();
    if (reader == null && stated != null) {
      journal = journal == null ? new JournalFile(directory, stated) : journal;
      List<JournalRecord> records = journal.nextPage();
      if (!records.isEmpty()) {
        return new OrderPage(
                LogPosition.NONE,
                new OrderRowChange.Time(0, 0),
                false,
                List.of(),
                List.of(),
                List.of(),
                known)
            .withJournal(known, records);
      }
      journal.close();
    }
    OrderFileReader rows = reader == null ? backup.orders() : reader;
    reader = rows;
    long end = Math.min(expected.count(), known.orders() + MissedStateFetcher.PAGE_ROWS);
    List<LoggedOrder> page = new ArrayList<>(MissedStateFetcher.PAGE_ROWS);
    for (long number = known.orders(); number < end; number++) {
      LoggedOrder row = rows.next();
      if (row == null) {
        throw new IOException(directory + " lacks order " + number);
      }
      page.add(row);
    }
    boolean complete = end == expected.count();
    if (complete) {
      rows.close();
      requireLast(page, expected);
    }
    // The restored store begins a new Raft log after this position. Its log time starts from zero,
    // as in a new store. The old log time is not needed, because the new Raft log never has to
    // decide a purchase or a hold from before the backup.
    return new OrderPage(
        new LogPosition(1, expected.logIndex()),
        new OrderRowChange.Time(0, 0),
        complete,
        List.of(),
        page,
        List.of(),
        new OrderPage.Key(0, end));
  }

  private void requireLast(List<LoggedOrder> page, BackupManifest.Orders expected)
      throws IOException {
    String last = page.isEmpty() ? RunningHash.START : page.getLast().hash();
    if (!last.equals(expected.hash())) {
      throw new IOException(
          directory
              + " ends with an order whose running hash is "
              + last
              + ", but the manifest states "
              + expected.hash());
    }
  }
}
