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
 * What some moments of the backups have, and a store lacks.
 *
 * @param others the number of lost admissions, and of other changes of tickets and tokens
 * @param doubts why the list may be incomplete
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

  /** Whether nothing is lost but reservations and the store's own bookkeeping. */
  public boolean isEmpty() {
    return !concernsMoney() && others == 0 && doubts.isEmpty();
  }

  /**
   * The time up to which the list is complete. A moment gets its time after its rows were read, so
   * a sale just before that time can be in no backup.
   *
   * @param momentMs the time of the last moment from which the list was made
   */
  public Instant completeUntil(long momentMs) {
    long lastRowMs =
        rows.stream()
            .mapToLong(row -> Instant.parse(row.time()).toEpochMilli())
            .max()
            .orElse(momentMs);
    return Instant.ofEpochMilli(Math.min(lastRowMs, momentMs));
  }

  /** Whether an order, a refund, a payout or a call-off is lost. */
  public boolean concernsMoney() {
    return !rows.isEmpty() || !callOffs.isEmpty();
  }

  /**
   * The lowest order number that the store may give again. Orders that have reached no backup can
   * have followed each of the lost moments.
   */
  public long firstReused(List<Moment> ends) {
    long afterEnds = ends.stream().mapToLong(end -> end.head().orders()).min().orElseThrow();
    return rows.stream()
        .filter(row -> row.kind().equals(MoneyRows.SALE) || row.kind().equals(MoneyRows.EXCHANGE))
        .mapToLong(MoneyRows.Row::order)
        .reduce(afterEnds, Math::min);
  }

  /**
   * What one moment says about a store that lacks some of its rows.
   *
   * @param lost only those rows that a majority of the replicas is known to have had
   * @param sameStore whether the store has the first record of the moment
   * @param histories the hashes of the moment's last beginning, and of the losses after it; see
   *     {@link WentBack.State}
   */
  record Evidence(DroppedSales lost, boolean sameStore, Set<String> histories) {}

  static Evidence evidence(BackupDirectory directory, Moment end, KeptRows kept, Set<String> known)
      throws IOException {
    long confirmed = BackupMarks.confirmedIndex(directory, end);
    Reader reader = read(new Reader(directory, kept, confirmed), List.of(end), known);
    return new Evidence(reader.sales(), reader.sameStore, reader.histories);
  }

  /** What the restore of these files drops from the moments. */
  public static DroppedSales byRestoring(
      BackupFiles files, BackupDirectory directory, List<Moment> ends) throws IOException {
    return of(directory, ends, KeptRows.of(files), Set.of());
  }

  /**
   * Reads the longest history first, so that the backups within it need not be read.
   *
   * @param known the running hashes of lost rows to leave out
   */
  static DroppedSales of(
      BackupDirectory directory, List<Moment> ends, KeptRows kept, Set<String> known)
      throws IOException {
    return read(new Reader(directory, kept, Long.MAX_VALUE), ends, known).sales();
  }

  private static Reader read(Reader reader, List<Moment> ends, Set<String> known)
      throws IOException {
    reader.lost.addAll(known);
    try (reader.kept) {
      for (Moment end :
          ends.stream().sorted(Comparator.comparingLong(Moment::rows)).toList().reversed()) {
        reader.read(end);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return reader;
  }

  private static final class Reader implements PieceFile.Sink {
    private final BackupDirectory directory;
    private final KeptRows kept;
    private final MoneyRows money = new MoneyRows();
    private final Set<String> callOffs = new TreeSet<>();
    private final List<String> doubts = new ArrayList<>();

    /** The running hashes of the lost rows that were read. */
    private final Set<String> lost = new HashSet<>();

    /** The hashes of the last beginning that was read, and of the losses after it. */
    private final Set<String> histories = new HashSet<>();

    /** The rows of later entries of the log do not count as lost. */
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

    void read(Moment end) throws IOException {
      if (knowsOrders(end.head()) && knowsRecords(end.head())) {
        return;
      }
      money.begin(end.name());
      readBase(directory.fetch(end.backup()));
      Pieces pieces = new Pieces(directory, end.backup());
      for (Iterator<Long> numbers = pieces.fetching(1, end.piece()); numbers.hasNext(); ) {
        try {
          var _ = pieces.read(numbers.next(), null, this);
        } catch (PieceFile.UnreadableException e) {
          doubts.add(ErrorText.reason(e));
        }
      }
    }

    /** Even a journal without lost records tells who has paid for the orders of later refunds. */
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
      money.learn(record);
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
