package toystore.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.OrderFileWriter;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Reads the latest changes from a running store, and adds them to a backup as its next increment.
 * It checks each order and journal record against its running hash while copying it. It keeps only
 * one page of rows in memory at a time.
 */
record IncrementWriter(
    StoreConfig config, NodeClient client, Duration timeout, RestorePointReader store) {
  /**
   * Signals that the store no longer has the history of the backup: it lacks some of the backup's
   * data, or it has been restored since.
   */
  static final class OtherHistoryException extends IOException {
    OtherHistoryException(RestorePoint restorePoint) {
      super("the store was restored or replaced after " + restorePoint.name());
    }
  }

  /**
   * Adds the increment after {@code last}, and returns the new restore point. Returns null if
   * another continuous backup has already added an increment with that number.
   */
  @Nullable RestorePoint append(BackupDirectory directory, RestorePoint last, boolean withSettings)
      throws IOException, InterruptedException {
    RestorePointReader.Found now = store.read(last.mark());
    boolean confirmed = store.majority().confirms(now.head());
    CatalogEdits edits = now.edits();
    // edits.whole() means that the catalog has sent all products instead of only the edited ones.
    // It does so if it has restarted, or has another leader, since the last increment. Every
    // restore, recovery and heal restarts the catalog, so check here that the store still has the
    // backup's history. Changing the settings also needs a restart, so in this case the header
    // below saves the settings too.
    if (edits.whole() && !store.continues(last)) {
      throw new OtherHistoryException(last);
    }
    long changes = edits.mark().changes();
    var state =
        new RestorePoint.State(
            now.timeMs(),
            now.head(),
            changes,
            changes == last.state().changes()
                ? last.state().lastChange()
                : store.changes().lastOf(changes));
    var header =
        new IncrementFile.Header(
            IncrementFile.FORMAT,
            last.state(),
            state,
            edits.mark(),
            edits.index(),
            edits.whole(),
            edits.rows().size(),
            edits.whole() || withSettings ? BackupSettings.text(config, _ -> {}) : null);
    RestorePoint next = new RestorePoint(last.backup(), last.increment() + 1, state, edits.mark());
    if (!confirmed) {
      long index = Math.min(last.head().index(), BackupMarks.confirmedIndex(directory, last));
      BackupMarks.noteUnconfirmed(directory, next, index);
    }
    boolean added =
        directory
            .target()
            .add(
                last.backup().directory(),
                new Increments(directory, last.backup()).file(next.increment()),
                file -> {
                  try (OutputStream out =
                      new BufferedOutputStream(new OrderFileWriter.FastGzip(file))) {
                    line(out, Json.toJson(header));
                    for (Stock product : edits.rows()) {
                      line(out, Json.toJson(product));
                    }
                    writeChanges(out, last.state().changes(), changes);
                    writeRows(out, last, now.head(), directory.warnings());
                  }
                });
    return added ? next : null;
  }

  private void writeChanges(OutputStream out, long first, long end)
      throws IOException, InterruptedException {
    Deque<ProductChangeLine> page = new ArrayDeque<>();
    for (long number = first; number < end; number++) {
      if (page.isEmpty()) {
        page.addAll(store.changes().after(number - 1, end - number));
      }
      ProductChangeLine change = page.poll();
      if (change == null || change.number() != number) {
        throw new IOException("the catalog lacks change " + number + " of its products");
      }
      line(out, Json.toJson(change));
    }
  }

  private void writeRows(
      OutputStream out, RestorePoint last, OrderHead to, Consumer<String> warnings)
      throws IOException, InterruptedException {
    RowSources sources =
        new RowSources(warnings)
            .replicas(client, store.orderReplicas(), to.orders(), to.records(), timeout);
    JournalChain journal = new JournalChain(last.head().records(), last.head().recordHash());
    OrderChain chain = new OrderChain(last.head().orders(), last.head().orderHash());
    try (CheckedRows<JournalRecord> records = sources.records();
        CheckedRows<LoggedOrder> orders = sources.orders()) {
      while (journal.next() < to.records()) {
        JournalRecord record = records.read(journal.next(), journal::add);
        // Never add the journal record of a restore to a backup from before that restore. The
        // backup must stay in the old history, because a host that missed the restore can return
        // and add further increments of that history to it.
        if (record.entry() instanceof JournalEntry.Restored) {
          throw new OtherHistoryException(last);
        }
        line(out, record.toJson());
      }
      while (chain.next() < to.orders()) {
        line(out, Json.toJson(orders.read(chain.next(), chain::add)));
      }
    }
    if (!journal.hash().equals(to.recordHash()) || !chain.hash().equals(to.orderHash())) {
      throw new OtherHistoryException(last);
    }
  }

  private static void line(OutputStream out, byte[] json) throws IOException {
    out.write(json);
    out.write('\n');
  }
}
