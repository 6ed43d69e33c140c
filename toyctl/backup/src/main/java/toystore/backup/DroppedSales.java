package toystore.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.journal.TokensChanged;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cluster.ErrorText;

/**
 * The sales and other changes that some restore points contain, but that a store lacks. The store
 * is either running, or about to be restored from an earlier restore point. An order or journal
 * record that the store lacks is called a lost row.
 *
 * @param rows the lost sales, refunds, payouts and exchanges, as lines of a list for the operator
 * @param others the number of lost admissions, and of other lost changes of tickets and tokens
 * @param callOffs the names of the pools whose call-off is lost, wholly or in part
 * @param doubts the reasons why the list may be incomplete, such as a damaged backup
 * @param hashes the running hashes of all lost rows
 */
public record DroppedSales(
    List<MoneyRows.Row> rows,
    long others,
    Set<String> callOffs,
    List<String> doubts,
    Set<String> hashes) {
  public static final DroppedSales NONE =
      new DroppedSales(List.of(), 0, Set.of(), List.of(), Set.of());

  /**
   * Returns whether nothing is lost except reservations and the store's internal journal records.
   */
  public boolean isEmpty() {
    return !concernsMoney() && others == 0 && doubts.isEmpty();
  }

  /**
   * Returns the time up to which the list of lost sales is known to be complete. This is the time
   * of the list's newest line, but at most {@code restorePointMs}.
   *
   * <p>The list need not be complete up to {@code restorePointMs} itself. A restore point gets its
   * timestamp only after its rows were read, so a sale just before that timestamp may be in no
   * backup.
   *
   * @param restorePointMs the time of the last restore point from which the list was made
   */
  public Instant completeUntil(long restorePointMs) {
    long lastRowMs =
        rows.stream()
            .mapToLong(row -> Instant.parse(row.time()).toEpochMilli())
            .max()
            .orElse(restorePointMs);
    return Instant.ofEpochMilli(Math.min(lastRowMs, restorePointMs));
  }

  /** Returns whether an order, a refund, a payout or a call-off is lost. */
  public boolean concernsMoney() {
    return !rows.isEmpty() || !callOffs.isEmpty();
  }

  /**
   * Returns the lowest order number that the store may assign a second time. The result is the
   * minimum of two kinds of numbers: the numbers of the lost orders, and for each restore point in
   * {@code ends}, the number that follows its last order. The second kind counts because the store
   * may have lost further orders that were placed after the restore point and reached no backup.
   */
  public long firstReused(List<RestorePoint> ends) {
    long afterEnds = ends.stream().mapToLong(end -> end.head().orders()).min().orElseThrow();
    return rows.stream()
        .filter(row -> row.kind().equals(MoneyRows.SALE) || row.kind().equals(MoneyRows.EXCHANGE))
        .mapToLong(MoneyRows.Row::order)
        .reduce(afterEnds, Math::min);
  }

  /**
   * The result of comparing one restore point with a store that lacks some of its rows. {@link
   * LossProof} uses it to decide whether the store has really lost sales.
   *
   * <p>For that decision, it must know whether the restore point belongs to the store's current
   * history. A new history begins with a journal record: {@code Begun} or {@code Restored} after a
   * first start or a restore, or {@code WentBack} when an operator accepts a rollback. The store
   * reports the running hash of that record as the id of its history, in {@link WentBack.State}.
   *
   * @param lost the lost rows, but only those that a majority of the replicas is known to have had
   * @param sameStore whether the store's journal and the restore point's journal have the same
   *     first record
   * @param histories the running hashes of the restore point's last {@code Begun} or {@code
   *     Restored} record, and of all {@code WentBack} records after it. The restore point belongs
   *     to the store's current history if one of these hashes is the id that the store reports
   */
  record Evidence(DroppedSales lost, boolean sameStore, Set<String> histories) {}

  static Evidence evidence(
      BackupDirectory directory, RestorePoint end, KeptRows kept, Set<String> known)
      throws IOException {
    long confirmed = BackupMarks.confirmedIndex(directory, end);
    Reader reader = read(new Reader(directory, kept, confirmed), List.of(end), known);
    return new Evidence(reader.sales(), reader.sameStore, reader.histories);
  }

  /**
   * Returns the changes in the restore points {@code ends} that are lost if {@code files} is
   * restored.
   */
  public static DroppedSales byRestoring(
      BackupFiles files, BackupDirectory directory, List<RestorePoint> ends) throws IOException {
    return of(directory, ends, KeptRows.of(files), Set.of());
  }

  /**
   * Returns the changes in the restore points {@code ends} that are not in {@code kept}. It reads
   * the restore point with the most rows first. A smaller restore point can then be skipped if all
   * its rows were already seen.
   *
   * @param known the running hashes of lost rows to leave out
   */
  static DroppedSales of(
      BackupDirectory directory, List<RestorePoint> ends, KeptRows kept, Set<String> known)
      throws IOException {
    return read(new Reader(directory, kept, Long.MAX_VALUE), ends, known).sales();
  }

  private static Reader read(Reader reader, List<RestorePoint> ends, Set<String> known)
      throws IOException {
    reader.lost.addAll(known);
    try (reader.kept) {
      for (RestorePoint end :
          ends.stream().sorted(Comparator.comparingLong(RestorePoint::rows)).toList().reversed()) {
        reader.read(end);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return reader;
  }

  private static final class Reader implements IncrementFile.Sink {
    private final BackupDirectory directory;
    private final KeptRows kept;
    private final MoneyRows money = new MoneyRows();
    private final Set<String> callOffs = new TreeSet<>();
    private final List<String> doubts = new ArrayList<>();

    /** The running hashes of the lost rows that were found so far, or that were already known. */
    private final Set<String> lost = new HashSet<>();

    /**
     * The value for {@link Evidence#histories}: the hashes of the last {@code Begun} or {@code
     * Restored} record that was read, and of the {@code WentBack} records after it.
     */
    private final Set<String> histories = new HashSet<>();

    /**
     * The last index of the Raft log that is known to be committed. Rows from later entries do not
     * count as lost.
     */
    private final long lastIndex;

    private long others;
    private boolean sameStore;

    Reader(BackupDirectory directory, KeptRows kept, long lastIndex) {
      this.directory = directory;
      this.kept = kept;
      this.lastIndex = lastIndex;
    }

    DroppedSales sales() {
      return new DroppedSales(money.rows(), others, callOffs, doubts, lost);
    }

    private boolean knowsOrders(OrderHead head) {
      return lost.contains(head.orderHash()) || kept.hasOrder(head.orders() - 1, head.orderHash());
    }

    private boolean knowsRecords(OrderHead head) {
      return lost.contains(head.recordHash())
          || kept.hasRecord(head.records() - 1, head.recordHash());
    }

    void read(RestorePoint end) throws IOException {
      if (knowsOrders(end.head()) && knowsRecords(end.head())) {
        return;
      }
      money.begin(end.name());
      readBase(directory.fetch(end.backup()));
      Increments increments = new Increments(directory, end.backup());
      for (Iterator<Long> numbers = increments.fetching(1, end.increment()); numbers.hasNext(); ) {
        try {
          var _ = increments.read(numbers.next(), null, this);
        } catch (IncrementFile.UnreadableException e) {
          doubts.add(ErrorText.reason(e));
        }
      }
    }

    /**
     * Reads a full backup without its increments. It reads the journal even if no row of this full
     * backup is lost, because the journal shows how each order was paid. A later increment may have
     * a lost refund of such an order, and the refund's line in the list needs that way of payment.
     */
    private void readBase(BackupFiles base) {
      OrderHead head = base.manifest().head();
      boolean known = knowsOrders(head) && knowsRecords(head);
      try (var records = new JournalFileReader(base.directory(), base.manifest().journalFiles());
          OrderFileReader orders = base.orders()) {
        JournalChain journal = new JournalChain();
        for (JournalRecord row = records.next(); row != null; row = records.next()) {
          journal.add(row);
          if (known) {
            learn(row);
          } else {
            record(row);
          }
        }
        OrderChain chain = new OrderChain(0, RunningHash.START);
        for (LoggedOrder row = known ? null : orders.next(); row != null; row = orders.next()) {
          chain.add(row);
          order(row);
        }
      } catch (IOException e) {
        if (!known) {
          doubts.add(BackupIntegrity.damaged(base, e));
        }
      }
    }

    private void learn(JournalRecord record) {
      kept.noteProgress();
      money.notePaymentLabel(record);
      if (record.number() == 0) {
        sameStore = kept.hasRecord(0, record.hash());
      }
      JournalEntry entry = record.entry();
      boolean begins =
          entry instanceof JournalEntry.Begun || entry instanceof JournalEntry.Restored;
      if (begins) {
        histories.clear();
      }
      if (begins || entry instanceof WentBack) {
        histories.add(record.hash());
      }
    }

    @Override
    public void record(JournalRecord record) {
      learn(record);
      if (record.stamp().logIndex() <= lastIndex
          && !kept.hasRecord(record.number(), record.hash())
          && lost.add(record.hash())) {
        JournalEntry entry = record.entry();
        if (entry instanceof PoolCalledOff step) {
          callOffs.add(step.pool());
        } else if (entry instanceof TicketEntry || entry instanceof TokensChanged) {
          others++;
        } else {
          money.add(record);
        }
      }
    }

    @Override
    public void order(LoggedOrder order) {
      kept.noteProgress();
      if (order.logIndex() <= lastIndex
          && !kept.hasOrder(order.number(), order.hash())
          && lost.add(order.hash())) {
        money.add(order);
      }
    }
  }
}
