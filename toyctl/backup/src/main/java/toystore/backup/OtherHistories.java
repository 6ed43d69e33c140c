package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Collects the changes that a restore must not undo. It reads each backup that has journal records
 * which the restored backup lacks, even if an operator has already accepted the loss of these
 * records. From them it learns which secrets of access tokens were revoked or replaced, which
 * ticket codes were replaced, and which tickets were admitted.
 */
public final class OtherHistories implements IncrementFile.Sink {
  private final BackupFiles restored;
  private final BackupDirectory directory;
  private final TokenHistory tokens = new TokenHistory();
  private final TicketHistory tickets;

  /**
   * The last restore point of each backup that must still be read, sorted by the length of its
   * journal, the longest last. If a backup's last journal record turns up while another intact
   * journal is being read, that journal contains all the backup's records. The backup is then
   * removed from this list without being read.
   */
  private final List<RestorePoint> unread = new ArrayList<>();

  private @Nullable RestoreEffects effects;
  private int changedTickets;
  private boolean intact = true;

  public OtherHistories(BackupFiles restored, BackupDirectory directory) {
    this.restored = restored;
    this.directory = directory;
    this.tickets = new TicketHistory(restored);
  }

  /**
   * Reads the backups, and writes the collected changes of tokens and tickets to files in the data
   * directory. The order leader of the restored store applies them from there.
   */
  public void saveChanges(Path data) throws IOException {
    for (BackupFiles backup : directory.all(_ -> {})) {
      if (backup.manifest().store().equals(restored.manifest().store())) {
        unread.add(new Increments(directory, backup).newest());
      }
    }
    unread.removeIf(end -> end.head().records() == 0);
    unread.sort(Comparator.comparingLong(end -> end.head().records()));
    effects =
        restored.restoreEffects(record -> {
          markRead(record);
          tokens.keep(record);
        });
    try (tickets) {
      while (!unread.isEmpty()) {
        read(unread.removeLast());
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    tokens.save(data);
    changedTickets = tickets.save(data);
  }

  /**
   * Returns the effects of the restore on checkouts and tokens. Call {@link #saveChanges} first.
   */
  public RestoreEffects effects() {
    return requireNonNull(effects).without(tokens.revoked());
  }

  /**
   * Returns the number of tickets with changes after the restore point that the restored store will
   * apply again.
   */
  public int changedTickets() {
    return changedTickets;
  }

  /**
   * Collects the changes of tokens and tickets from one backup, up to the restore point {@code
   * end}. If the backup is damaged, reads only its intact part. Another backup may contain the
   * remaining rows.
   */
  private void read(RestorePoint end) throws IOException {
    tokens.beginHistory();
    tickets.beginHistory();
    intact = true;
    BackupFiles base = end.backup();
    try {
      base = directory.fetch(base);
      readJournal(base);
    } catch (IOException _) {
      intact = false;
    }
    Increments increments = new Increments(directory, end.backup());
    for (Iterator<Long> numbers = increments.fetching(1, end.increment()); numbers.hasNext(); ) {
      try {
        var _ = increments.read(numbers.next(), null, this);
      } catch (IncrementFile.UnreadableException _) {
        intact = false;
      }
    }
    tickets.compareOrders(base);
  }

  private void readJournal(BackupFiles base) throws IOException {
    try (var records = new JournalFileReader(base.directory(), base.manifest().journalFiles())) {
      // Check each record against the hash chain, because a damaged record could refer to the wrong
      // ticket.
      JournalChain chain = new JournalChain();
      for (JournalRecord row = records.next(); row != null; row = records.next()) {
        chain.add(row);
        record(row);
      }
    }
  }

  private void markRead(JournalRecord record) {
    unread.removeIf(end -> intact && end.head().recordHash().equals(record.hash()));
  }

  @Override
  public void record(JournalRecord record) {
    markRead(record);
    tokens.add(record);
    tickets.add(record);
  }

  @Override
  public void order(LoggedOrder order) {
    var _ = tickets.compare(order);
  }
}
