package toystore.order.journal;

import java.util.UUID;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.WentBack;

/**
 * Adds records to the journal while a replica applies one entry of the Raft log. This class uses
 * neither storage nor network itself.
 */
public final class JournalWriter {
  /**
   * Access to the replica's state outside the journal: its orders, and the holds that may not be
   * used any more.
   */
  public interface Orders {
    long nextNumber();

    boolean hasOrder(UUID orderId);

    /**
     * Returns whether new orders may no longer use this order id. At first, a store derives order
     * ids from the idempotency key alone. Later it may switch to deriving them from the key and the
     * client's name. After that switch, all ids of the first kind are outdated.
     */
    boolean isOutdated(UUID orderId);

    /**
     * Returns whether a hold must not be used. That is the case if an earlier Raft log entry has
     * released the hold, and has left a tombstone for it. It is also the case if the hold is so old
     * that its tombstone may have been deleted.
     */
    boolean isVoid(UUID holdId, long askedAtMs);

    /** Adds a record to the journal, and places the orders that the record contains. */
    void append(JournalRecord record);
  }

  private final JournalBook book;
  private final Orders orders;
  private final JournalRecord.Stamp stamp;
  private final RunningHash hasher = new RunningHash();

  public JournalWriter(JournalBook book, Orders orders, JournalRecord.Stamp stamp) {
    this.book = book;
    this.orders = orders;
    this.stamp = stamp;
  }

  public Orders orders() {
    return orders;
  }

  /**
   * Returns the time of this entry on the Raft log's own clock, in milliseconds since 1970. This
   * clock never goes back, and is the same on all replicas.
   */
  public long timeMs() {
    return stamp.timeMs();
  }

  /**
   * Returns the leader's wall-clock time when it proposed this entry. This time is only for
   * display.
   */
  public long wallMs() {
    return stamp.wallMs();
  }

  /**
   * Appends a {@code Begun} record if the journal is empty, or if it ends with the records of a
   * restore. After a restore, the time of this record serves as the time of the restore.
   */
  public void begin() {
    if (book.count() == 0 || book.endsWithRestore()) {
      append(new JournalEntry.Begun());
    }
  }

  /**
   * Appends a record that raises the store's feature level, unless the store already has this level
   * or a higher level.
   */
  public void raise(int level) {
    if (level > book.level()) {
      append(new JournalEntry.LevelRaised(level));
    }
  }

  /**
   * Records either a detected rollback, which stops sales, or an operator's acceptance of the loss,
   * which resumes sales.
   *
   * <p>A report of a rollback is ignored if sales are already stopped. It is also ignored if it is
   * outdated: the store was restored, or a loss was accepted, after the rollback was detected.
   */
  public void noteLoss(WentBack.Report report) {
    if (report.loss().accepted()
        || book.rollbackState().equals(new WentBack.State(report.history(), false))) {
      append(report.loss());
    }
  }

  public void append(JournalEntry entry) {
    JournalRecord last = book.last();
    orders.append(
        new JournalRecord(book.count(), stamp, orders.nextNumber(), entry, "")
            .after(hasher, last == null ? RunningHash.START : last.hash()));
  }
}
