package toystore.order.log.recovery;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.RemainingRows;
import toystore.replica.MissedStateFetcher;

/**
 * Copies the orders and journal records that are newer than a backup from a damaged H2 file into a
 * rebuilt state, which already contains the backup. It copies the rows in the sequence in which
 * they were created, and stops at the first row that is missing or does not match its running hash.
 */
final class LaterRows {
  private final OrderLog target;
  private final RemainingRows file;
  private final RunningHash hasher = new RunningHash();
  private final List<LoggedOrder> orders = new ArrayList<>();
  private final List<JournalRecord> records = new ArrayList<>();

  /**
   * The journal records of the current Raft log entry that have been read so far. They are copied
   * only once the entry is complete, because a replica must have either all records of an entry or
   * none of them; see {@code JournalCatchUp}.
   */
  private final List<JournalRecord> entryRecords = new ArrayList<>();

  private LogPrefix head;
  private long bytes;
  private @Nullable LoggedOrder lastOrder;
  private @Nullable JournalRecord lastRecord;

  LaterRows(OrderLog target, RemainingRows file) {
    this.target = target;
    this.file = file;
    this.head = target.head();
    this.lastOrder = target.lookup().byNumber(head.orders() - 1);
    this.lastRecord = target.journal().last();
  }

  void copy() throws IOException {
    long end = file.records();
    long restoreIndex = -1;
    for (long number = target.journal().count(); ; number++) {
      String before = lastRecord == null ? RunningHash.START : lastRecord.hash();
      JournalRecord record =
          file.record(number)
              .filter(one -> one.after(hasher, before).hash().equals(one.hash()))
              .orElse(null);
      if (record == null) {
        if (end >= 0 && number >= end) {
          keepEntry();
          copyPurchases(Long.MAX_VALUE);
        }
        break;
      }

      long index = record.stamp().logIndex();
      // A record with a new Raft log index shows that the previous entry is complete, so copy that
      // entry's buffered records. The records that a restore wrote also share one index, but are
      // copied one by one. They do not come from a Raft log entry, and together they may not fit
      // into memory.
      if (entryRecords.isEmpty() || index != lastIndex() || index == restoreIndex) {
        keepEntry();
        copyPurchases(record.orders());
        if (head.orders() > record.orders()) {
          throw OrderRebuild.otherHistory();
        }
        if (head.orders() < record.orders()) {
          break;
        }
      }
      restoreIndex = record.entry() instanceof JournalEntry.Restored ? index : restoreIndex;
      entryRecords.add(record);
      lastRecord = record;
    }
    write();
  }

  /**
   * Copies the buffered records of one entry, together with the orders that they place. These
   * orders are recomputed from the records, so it does not matter if their rows in the old file are
   * damaged.
   */
  private void keepEntry() throws IOException {
    for (JournalRecord record : entryRecords) {
      records.add(record);
      bytes += record.bytes();
      while (head.orders() < record.ordersAfter()) {
        keep(record.order(hasher, head.orders(), head.hash()));
      }
    }
    entryRecords.clear();
    if (bytes > ByteBudget.BYTES) {
      write();
    }
  }

  private void copyPurchases(long end) throws IOException {
    while (head.orders() < end) {
      LoggedOrder order = file.order(head.orders()).orElse(null);
      if (order == null || !head.isContinuedBy(hasher, order)) {
        return;
      }
      keep(order);
    }
  }

  private void keep(LoggedOrder order) throws IOException {
    orders.add(order);
    lastOrder = order;
    head = LogPrefix.upTo(order);
    if (orders.size() == MissedStateFetcher.PAGE_ROWS) {
      write();
    }
  }

  private void write() throws IOException {
    OrderRebuild.install(target, List.of(), orders, records);
    orders.clear();
    records.clear();
    bytes = 0;
  }

  /**
   * Returns the index of the Raft log entry that created the last intact order or record, or -1 if
   * there is no order and no record.
   */
  long lastIndex() {
    return Math.max(
        lastOrder == null ? -1 : lastOrder.logIndex(),
        lastRecord == null ? -1 : lastRecord.stamp().logIndex());
  }

  /**
   * Returns whether the given command created the last intact order or record. The caller passes
   * the command that a Raft log has at {@link #lastIndex}, to check that this Raft log belongs to
   * the same history as the rows.
   */
  boolean lastRowCameFrom(OrderLogCommand command) {
    if (lastRecord != null && lastRecord.stamp().logIndex() == lastIndex()) {
      return command instanceof OrderLogCommand.ToJournal made
          && made.wallMs() == lastRecord.stamp().wallMs();
    }
    UUID hold = requireNonNull(lastOrder).holdId();
    return command instanceof OrderLogCommand.Place place
        && place.entries().stream().anyMatch(entry -> entry.holdId().equals(hold));
  }
}
