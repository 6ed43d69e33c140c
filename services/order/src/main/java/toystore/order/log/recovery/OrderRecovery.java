package toystore.order.log.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.order.log.OrderLog;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.RemainingRows;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.replica.MissedStateFetcher;
import toystore.replica.ReplicaRebuild;
import toystore.runtime.notes.Rescues;
import toystore.settings.RecoveryFiles;
import toystore.settings.RecoveryFiles.Units;

/**
 * The steps that an order replica performs when its group has no other copy of the data. This
 * happens when {@code toyctl recover} revives a store from its last surviving host, and when {@code
 * toyctl heal} repairs a store that has only one replica in each group.
 */
public final class OrderRecovery implements ReplicaRebuild.FromBackup<OrderLog> {
  @Override
  public void check(OrderLog log, boolean complete) throws IOException {
    if (complete) {
      requireAllOrders(log);
    }
    var _ = sales(log, 0, _ -> {});
  }

  @Override
  public boolean contains(OrderLog log, BackupManifest backup) {
    long count = backup.orders().count();
    LoggedOrder order = log.lookup().byNumber(count - 1);
    BackupManifest.Journal journal = backup.journal();
    JournalRecord record = log.journal().record(backup.records() - 1);
    return (order == null ? count <= log.archived() : order.hash().equals(backup.orders().hash()))
        && (journal == null || (record != null && record.hash().equals(journal.hash())));
  }

  @Override
  public ReplicaRebuild.Outcome rebuild(
      OrderLog empty, Path backup, @Nullable Database old, ReplicaRebuild.LogRemains log)
      throws IOException {
    return new OrderRebuild(empty, new RemainingRows(old)).run(backup, log);
  }

  private static void requireAllOrders(OrderLog log) {
    JournalRecord record = log.journal().last();
    if (record != null && record.ordersAfter() > log.head().orders()) {
      throw new StorageException(
          "it was still copying missed orders from another replica, and has checkouts without their orders. "
              + Rescues.RESTORE);
    }
  }

  /**
   * Advances the state to a Raft log position in the new term. If the task is {@code STORE}, which
   * makes this replica the only member of a new group, also records a restore in the journal. Then
   * counts the sold and reserved units, and writes them to the recovery files, from which the
   * catalog corrects its stock.
   */
  @Override
  public void apply(OrderLog log, long term, RecoveryFiles.Task task, RecoveryFiles files)
      throws IOException {
    requireAllOrders(log);
    long orders = log.head().orders();
    JournalRecord record = log.journal().last();
    LoggedOrder order = orders == 0 ? null : log.lookup().byNumber(orders - 1);
    // The new position must come after every Raft log entry that created one of the rows. The
    // applied position is not enough: after an interrupted catch-up, some rows come from later
    // entries.
    long index =
        Math.max(
            log.applied().index(),
            Math.max(
                order == null ? 0 : order.logIndex(),
                record == null ? 0 : record.stamp().logIndex()));
    LogPosition position = new LogPosition(term, index + 1);
    log.skip(position);
    if (task == RecoveryFiles.Task.STORE) {
      log.markRestored(position);
    }
    var _ = log.persist().join();
    RestoreEffects.Reader effects = new RestoreEffects.Reader();
    files.writeSales(sales(log, order == null ? 0 : order.placedAtMs(), effects::add));
    files.writeEffects(effects.effects(System.currentTimeMillis()));
  }

  /**
   * Adds up the sold and reserved units of each product and pool. Reads all orders and journal
   * records page by page, checks their running hashes, and passes each record to {@code reader}.
   */
  private static RecoveryFiles.Sales sales(
      OrderLog log, long lastOrderMs, Consumer<JournalRecord> reader) throws IOException {
    Map<String, Units> units = new HashMap<>();
    log.archiveSummary()
        .quantities()
        .forEach((name, sold) -> units.put(name, new Units(sold, 0, 0)));
    RunningHash hasher = new RunningHash();
    LogPrefix read = log.archivedPrefix();
    while (read.orders() < log.head().orders()) {
      List<LoggedOrder> page = log.lookup().after(read.orders() - 1, MissedStateFetcher.PAGE_ROWS);
      if (page.isEmpty()) {
        throw damaged(read);
      }
      for (LoggedOrder order : page) {
        if (!read.isContinuedBy(hasher, order)) {
          throw damaged(read);
        }
        read = LogPrefix.upTo(order);
        units.merge(
            ProductName.canonical(order.name()),
            new Units(order.quantity(), 0, order.unitPriceCents()),
            Units::then);
      }
    }
    Map<String, RecoveryFiles.Uses> uses = new HashMap<>();
    Map<String, RecoveryFiles.Mark> marks = new HashMap<>();
    JournalChain chain = new JournalChain();
    while (chain.next() < log.journal().count()) {
      for (JournalRecord record : log.journal().page(chain.next(), log.journal().count())) {
        chain.add(record);
        reader.accept(record);
        noteUses(record, uses);
        noteMarks(record, marks);
      }
    }
    Map<String, Units> pools = new HashMap<>();
    chain
        .units()
        .forEach((name, moved) -> {
          if (moved.pool()) {
            pools.put(name, new Units(moved.ordered() - moved.returned(), moved.reserved(), 0));
          } else {
            units.merge(name, new Units(-moved.returned(), moved.reserved(), 0), Units::then);
          }
        });
    return new RecoveryFiles.Sales(
        log.head().orders(), chain.next(), lastOrderMs, units, pools, uses, marks);
  }

  /**
   * Updates {@code uses}, which maps each product to the pools from which its newest sale or
   * reservation took units. Only a record that takes units from the stock is considered. Other
   * records, such as a cancellation, do not show which pools the product used at the time of the
   * record.
   */
  private static void noteUses(JournalRecord record, Map<String, RecoveryFiles.Uses> uses) {
    StockMove move = record.move();
    for (int line = 0; move.way().taken() > 0 && line < move.lines().size(); line++) {
      String product = move.lines().get(line).name();
      List<PoolUse> pools = PoolShare.usesOf(move.shares(), line);
      if (pools.isEmpty()) {
        uses.remove(product);
      } else {
        uses.put(product, new RecoveryFiles.Uses(record.number(), pools));
      }
    }
  }

  /**
   * Updates {@code marks}, which maps each pool to the latest state of its call-off. If a record
   * takes units from a pool whose call-off has finished, the pool must have been reopened, so its
   * state is set to null.
   */
  private static void noteMarks(JournalRecord record, Map<String, RecoveryFiles.Mark> marks) {
    StockMove move = record.move();
    if (move.closing() instanceof StockMove.Closing(String pool, CallOffState state, long wallMs)) {
      marks.put(pool, new RecoveryFiles.Mark(record.number(), state, wallMs));
    }
    for (PoolShare share : move.shares()) {
      RecoveryFiles.Mark mark = marks.get(share.name());
      if (mark != null && mark.state() == CallOffState.DONE && move.way().taken() > 0) {
        marks.put(share.name(), new RecoveryFiles.Mark(record.number(), null, mark.wallMs()));
      }
    }
  }

  private static IOException damaged(LogPrefix intact) {
    return new IOException("order " + intact.orders() + " is damaged or missing in the H2 file");
  }
}
