package toystore.order.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.DatabaseWork;
import toystore.db.storage.IdIndex;
import toystore.db.storage.WriteBehind;
import toystore.internal.codec.RecordCodec;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.node.requestlog.RequestLog;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalReplay;
import toystore.order.journal.JournalWriter;
import toystore.order.journal.RefundTable;
import toystore.order.log.archive.ArchiveTables;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.catchup.FetchedOrders;
import toystore.order.log.catchup.JournalCatchUp;
import toystore.order.log.catchup.OrderBackup;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageInstall;
import toystore.order.log.report.LogIndex;
import toystore.order.log.report.RevenueSums;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.LogTerms;
import toystore.order.log.table.OrderIds;
import toystore.order.log.table.OrderLookup;
import toystore.order.log.table.OrderRowChange;
import toystore.order.log.table.OrderTables;
import toystore.order.log.table.OrderVerification;
import toystore.replica.LeadershipListener;
import toystore.replica.LogClock;
import toystore.replica.MissedStateFetcher;

/**
 * The order log of one replica: consecutively numbered orders, and tombstones of holds to which no
 * order may refer. Entries are applied in memory and written to H2 later.
 */
public final class OrderLog implements ReplicatedState, LeadershipListener {
  /** The calls of {@link #betweenEntries}, behind which an entry would wait. */
  private final AtomicInteger readers = new AtomicInteger();

  private final Database database;
  private final WriteBehind<OrderRowChange> writer;
  private final OrderVerification verification;
  private final OrderStateMachine state;
  private final MissedStateFetcher<OrderPage.Key, OrderPage> fetcher;
  private final long ordersAtStart;
  private final FetchedOrders fetched = new FetchedOrders();
  private final LogClock clock = new LogClock();
  private final ApplyTimes applyTimes = new ApplyTimes();
  private final RevenueSums sums;
  private final LogIndex index;
  private final Journal journal;
  private final List<OrderFeature> features;
  private final IdIndex<PlacedOrder> orderIds;
  private final boolean restoring;
  private volatile Consumer<JournalRecord> onOwnRecord = _ -> {};
  private volatile RequestLog requestLog = RequestLog.OFF;

  /** The last term in which this replica has led. */
  private volatile long ownTerm;

  /** The term of the last entry that carried a time. */
  private long timedTerm;

  /**
   * Opens the order log in an H2 file, and checks the newest rows of the file.
   *
   * @param otherReplicas where to fetch missed orders
   * @param features makes the features for the journal in this file
   * @throws DamagedFileException if a row is missing or was changed after it was written
   */
  public OrderLog(
      Database database,
      WriteBehind.FlushPolicy flushPolicy,
      MissedStateFetcher.Source<OrderPage.Key, OrderPage> otherReplicas,
      Function<Journal, List<OrderFeature>> features) {
    this.database = database;
    OrderVerification.verifyNewest(database);
    this.orderIds = OrderIds.open(database);
    this.sums = RevenueSums.open(database);
    this.index = LogIndex.open(database);
    JournalReplay.finish(database, features);
    this.journal = new Journal(database);
    this.features = features.apply(journal);
    this.features.forEach(journal::register);
    journal.register(new RefundTable());
    this.verification = new OrderVerification(database, orderIds, journal);
    this.restoring = otherReplicas instanceof OrderBackup;
    this.writer =
        new WriteBehind<>(
            database,
            OrderTables.sink(journal, orderIds, sums, index),
            flushPolicy,
            this::persisted);
    this.state =
        new OrderStateMachine(database, journal, this.features, orderIds, writer.persisted());
    clock.observe(state.logTimeMs());
    this.ordersAtStart = state.prefix().orders();
    this.fetcher = new MissedStateFetcher<>(otherReplicas);
  }

  public RevenueSums sums() {
    return sums;
  }

  public LogIndex index() {
    return index;
  }

  private void persisted(LogPosition position) {
    orderIds.committed();
    state.persisted(position);
  }

  @Override
  public boolean isFence(byte[] command) {
    return command[0] == RecordCodec.tag(OrderLogCommand.Fence.class);
  }

  @Override
  public synchronized LogPosition recoveredPosition() {
    return state.applied();
  }

  @Override
  public synchronized void skip(LogPosition position) {
    if (position.index() <= state.applied().index()) {
      return;
    }
    List<OrderRowChange> changes = new ArrayList<>();
    state.skip(position, changes);
    writer.append(position, changes);
  }

  @Override
  public boolean applyMayBlock() {
    return writer.isHalfFull() || readers.get() > 0;
  }

  @Override
  public CompletableFuture<LogPosition> persist() {
    return writer.drain();
  }

  @Override
  public synchronized Object apply(LogPosition position, byte[] command) {
    if (position.index() <= state.applied().index()) {
      return List.of();
    }
    long orders = state.prefix().orders();
    long archived = archived();
    List<OrderRowChange> changes = new ArrayList<>();
    Object result = state.apply(position, OrderLogCommand.decode(command), changes);
    if (position.term() == ownTerm) {
      for (OrderRowChange change : changes) {
        if (change instanceof OrderRowChange.Recorded recorded) {
          onOwnRecord.accept(recorded.rows().record());
        }
      }
    } else if (position.term() != timedTerm) {
      clock.adopt(state.logTimeMs());
    }
    timedTerm = position.term();
    clock.observe(state.logTimeMs());
    if (state.prefix().orders() > orders) {
      applyTimes.applied(position.index());
      logOrders(position.term() == ownTerm ? "committed" : "applied", changes);
    }
    writer.append(position, changes);
    if (archived() > archived) {
      // With several ranges in one transaction, the file would grow much more for a while.
      var _ = writer.drain();
    }
    return result;
  }

  /** Logs each order that this replica gets from now on. */
  public OrderLog logTo(RequestLog log) {
    requestLog = log;
    return this;
  }

  private void logOrders(String verb, List<OrderRowChange> changes) {
    for (OrderRowChange change : changes) {
      if (change instanceof OrderRowChange.Placed(LoggedOrder row)) {
        requestLog.write(
            () -> verb + " order " + row.number() + ": " + row.quantity() + " " + row.name());
      }
    }
  }

  /**
   * Fetches missed orders page by page, so that memory use does not grow with the number of missed
   * orders. After an interruption, the next install continues after the last page that was
   * installed.
   *
   * <p>Until the last page is installed, the state contains orders beyond its position. Its time,
   * tombstones and prune horizon still correspond to this position. Entries can still be applied to
   * such a state: an entry whose order is already present counts as a duplicate of that order.
   */
  @Override
  public LogPosition install(String member) throws IOException {
    OrderPage.Key known = new OrderPage.Key(archived(), state.prefix().orders(), journal().count());
    LogPosition reached = fetcher.installAll(member, known, page -> installPage(member, page));
    if (restoring) {
      markRestored(reached);
    }
    return reached;
  }

  /** Records that changes after this position may have been lost. */
  public synchronized void markRestored(LogPosition position) {
    JournalRecord record = journal().last();
    JournalRecord.Stamp last = record == null ? new JournalRecord.Stamp(0, 0, 0) : record.stamp();
    List<OrderRowChange> changes = new ArrayList<>();
    JournalWriter restore =
        state.writer(
            new JournalRecord.Stamp(position.index(), last.timeMs(), last.wallMs()), changes);
    restore.append(new JournalEntry.Restored());
    while (!changes.isEmpty()) {
      var _ = writer.install(position, List.copyOf(changes)).join();
      changes.clear();
      features.forEach(feature -> feature.continueRestore(restore));
    }
  }

  /**
   * Holds the lock until the page is in H2. Otherwise, the log could give an order number of this
   * page to another entry.
   */
  public synchronized LogPosition installPage(String member, OrderPage page) throws IOException {
    OrderPageInstall install = state.prepare(page);
    LogPosition written = writer.install(install.position(), install.changes()).join();
    fetched.add(member, state.prefix().orders(), install.prefix().orders());
    state.install(install);
    logOrders("fetched", install.changes());
    clock.adopt(state.logTimeMs());
    return written;
  }

  /**
   * The next page for a replica that missed orders. The replica first gets the records of the
   * journal that it lacks, then the archived orders, and then the other orders.
   */
  public OrderPage missedAfter(OrderPage.Key known, int limit) {
    long number = known.orders() - 1;
    LogPosition position;
    OrderRowChange.Time time;
    long last;
    boolean complete;
    List<OrderRowChange.Tombstoned> tombstones;
    Counts counts;
    synchronized (this) {
      counts = counts();
      position = state.applied();
      time = state.time();
      long newest = state.prefix().orders() - 1;
      last = Math.max(number, Math.min(number + limit, newest));
      complete = last >= newest;
      tombstones = complete ? state.tombstones().all() : List.of();
    }
    List<JournalRecord> records = JournalCatchUp.page(journal(), known.records(), counts.records());
    if (known.records() + records.size() < counts.records()) {
      return new OrderPage(position, time, false, List.of(), List.of(), List.of(), known)
          .withJournal(known, records);
    }
    // This read needs no lock, because these rows never change. The log can apply entries
    // meanwhile. Such an entry can drop rows, so the check for archived orders comes afterwards.
    List<LoggedOrder> rows =
        last == number || archived() > known.archived()
            ? List.of()
            : lookup().after(number, (int) (last - number));
    if (archived() <= known.archived()) {
      OrderPage.Key next = new OrderPage.Key(known.archived(), last + 1);
      return new OrderPage(position, time, complete, List.of(), rows, tombstones, next)
          .withJournal(known, records);
    }
    int maxRanges = Math.ceilDiv(limit, ArchivedOrders.MAX_DROPPED);
    List<ArchivedRange> ranges =
        readArchive(connection -> ArchiveTables.ranges(connection, known.archived(), maxRanges))
            .stream()
            .takeWhile(range -> range.end() <= counts.orders())
            .toList();
    long end = ranges.isEmpty() ? known.archived() : ranges.getLast().end();
    OrderPage.Key next = new OrderPage.Key(end, Math.max(end, known.orders()));
    return new OrderPage(position, time, false, ranges, List.of(), List.of(), next)
        .withJournal(known, records);
  }

  /** The number of orders that were archived and dropped. */
  public long archived() {
    return state.archived().orders();
  }

  /** Describes the archived orders. Reads one row for each entry that has dropped orders. */
  public ArchivedOrders archiveSummary() {
    return archived() == 0 ? ArchivedOrders.NONE : readArchive(ArchiveTables::summary);
  }

  /** Reads the tables of archived orders after H2 has written all ranges that were applied. */
  private <T> T readArchive(DatabaseWork<T> query) {
    if (archived() > database.read(OrderTables::archived).orders()) {
      var _ = writer.drain().join();
    }
    return database.read(query);
  }

  public LogPrefix archivedPrefix() {
    return state.archived();
  }

  /** The feature of this class, which the log must have. */
  public <F extends OrderFeature> F feature(Class<F> type) {
    return type.cast(features.stream().filter(type::isInstance).findFirst().orElseThrow());
  }

  public boolean isOutdated(UUID orderId) {
    return state.isOutdated(orderId);
  }

  public Journal.View journal() {
    return journal.forClients();
  }

  /** The numbers of orders and of records of the journal, between two entries. */
  public record Counts(long orders, long records) {}

  public synchronized Counts counts() {
    return new Counts(head().orders(), journal().count());
  }

  /** Runs a read that no entry may interrupt. It can use the views for the log. */
  public <T extends @Nullable Object> T betweenEntries(Supplier<T> read) {
    readers.incrementAndGet();
    try {
      synchronized (this) {
        return read.get();
      }
    } finally {
      readers.decrementAndGet();
    }
  }

  /** Completes when H2 has committed all records of the journal up to this age in milliseconds. */
  public CompletableFuture<?> journalWritten(long ageMs) {
    // The lock waits for an entry that has added records, but has not queued them yet.
    var _ = counts();
    return journal.hasUnwrittenFrom(nowMs() - ageMs)
        ? writer.commit()
        : CompletableFuture.completedFuture(true);
  }

  /** The estimated time of the log, in milliseconds since 1970. */
  public long nowMs() {
    return clock.estimateMs();
  }

  /** Adds one who learns of each record that this replica has made as the leader. */
  public synchronized void onOwnRecord(Consumer<JournalRecord> observer) {
    onOwnRecord = onOwnRecord.andThen(observer);
  }

  @Override
  public void leadershipStarted(long term) {
    ownTerm = term;
  }

  public OrderLookup lookup() {
    return state.lookup();
  }

  public OrderVerification verification() {
    return verification;
  }

  /** All orders that have been applied. */
  public LogPrefix head() {
    return state.prefix();
  }

  /** The position of the last entry that was applied. */
  public synchronized LogPosition applied() {
    return state.applied();
  }

  /** Learns which member leads in each term, so that {@code OrderHistoryReader} can tell it. */
  public LeadershipListener leaderObserver() {
    return state.terms();
  }

  public LogTerms terms() {
    return state.terms();
  }

  public ApplyTimes applyTimes() {
    return applyTimes;
  }

  /** The latest time that a command of this log carries. */
  public long logTimeMs() {
    return state.logTimeMs();
  }

  public LogClock clock() {
    return clock;
  }

  public synchronized int tombstones() {
    return state.tombstones().size();
  }

  /** How many changes of rows have not been written to H2. */
  public int pendingRows() {
    return writer.pending();
  }

  /** The orders that were fetched from other members since this process started. */
  public List<FetchedOrders.Range> fetched() {
    return fetched.ranges();
  }

  /** How many orders the file contained when it was opened. */
  public long ordersAtStart() {
    return ordersAtStart;
  }
}
