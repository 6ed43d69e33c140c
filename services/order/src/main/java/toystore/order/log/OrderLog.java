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
 * The replicated state of one order replica. It consists of the consecutively numbered orders, the
 * journal, and the tombstones. A tombstone marks a hold that no order may ever use. The entries of
 * the Raft log are applied in memory, and their changes are written to H2 later.
 *
 * <p>The <i>log time</i> is the latest timestamp in the applied entries. It never goes back, and is
 * the same on all replicas; see {@link LogClock}.
 */
public final class OrderLog implements ReplicatedState, LeadershipListener {
  /**
   * The number of running calls of {@link #betweenEntries}. These calls take the same lock as
   * {@link #apply}, so {@link #applyMayBlock} returns true while the number is positive.
   */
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

  /**
   * The Raft term of the last applied entry that contained a command, and therefore a timestamp.
   */
  private long lastCommandTerm;

  /**
   * Opens the state in an H2 file, and checks the newest rows of the file.
   *
   * @param otherReplicas the source of missed orders: the other replicas, or a backup during a
   *     restore
   * @param features creates the features, given the journal of this file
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
    } else if (position.term() != lastCommandTerm) {
      clock.adopt(state.logTimeMs());
    }
    lastCommandTerm = position.term();
    clock.observe(state.logTimeMs());
    if (state.prefix().orders() > orders) {
      applyTimes.applied(position.index());
      logOrders(position.term() == ownTerm ? "committed" : "applied", changes);
    }
    writer.append(position, changes);
    if (archived() > archived) {
      // This entry has dropped archived orders, so write it to H2 at once. If one transaction
      // dropped several ranges of orders, the H2 file would temporarily grow much more.
      var _ = writer.drain();
    }
    return result;
  }

  /**
   * Makes this replica write a line to the request log for each order that it applies or fetches.
   */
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
   * Fetches missed orders from another member page by page, so that memory use does not grow with
   * the number of missed orders. After an interruption, the next call continues after the last page
   * that was installed.
   *
   * <p>Only the last page advances the applied Raft log position, the log time, the tombstones, and
   * the time up to which tombstones were pruned. Until then, this replica has orders from entries
   * that it has not applied yet. It can still apply these entries safely, because it treats a
   * purchase whose order already exists as a duplicate.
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

  /**
   * Appends the journal record that marks a restore, which means that changes after this position
   * may have been lost. Then lets the features append their own records for the restore, and writes
   * all records to H2.
   */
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
   * Installs one page of missed orders, and returns the Raft log position that H2 has reached. This
   * method holds the lock until the page is in H2. Otherwise, an entry that is applied in the
   * meantime could take an order number that belongs to this page.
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
   * Returns the next page for another replica that has missed orders. That replica first gets the
   * journal records that it lacks. It then gets the small rows that the store keeps in place of
   * archived orders, and finally the full rows of the other orders.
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
    // This read needs no lock, because orders never change. But an entry that is applied during the
    // read can drop archived orders, so the number of archived orders is checked again afterwards.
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

  /** Returns the number of orders that were archived and dropped. */
  public long archived() {
    return state.archived().orders();
  }

  /**
   * Returns the totals of the archived orders. Reads one H2 row for each entry that has dropped
   * orders.
   */
  public ArchivedOrders archiveSummary() {
    return archived() == 0 ? ArchivedOrders.NONE : readArchive(ArchiveTables::summary);
  }

  /**
   * Runs a query on the tables of archived orders. First waits until H2 has committed every drop of
   * orders that was applied in memory.
   */
  private <T> T readArchive(DatabaseWork<T> query) {
    if (archived() > database.read(OrderTables::archived).orders()) {
      var _ = writer.drain().join();
    }
    return database.read(query);
  }

  public LogPrefix archivedPrefix() {
    return state.archived();
  }

  /** Returns the feature of the given class. Throws if there is no such feature. */
  public <F extends OrderFeature> F feature(Class<F> type) {
    return type.cast(features.stream().filter(type::isInstance).findFirst().orElseThrow());
  }

  public boolean isOutdated(UUID orderId) {
    return state.isOutdated(orderId);
  }

  public Journal.View journal() {
    return journal.forClients();
  }

  /**
   * The number of orders and the number of journal records, both read while no entry was being
   * applied.
   */
  public record Counts(long orders, long records) {}

  public synchronized Counts counts() {
    return new Counts(head().orders(), journal().count());
  }

  /**
   * Runs a read under the lock, so that no entry is applied during the read. The read may use the
   * H2 connection that is otherwise reserved for applying entries, for example through {@link
   * Journal#forLog()}.
   */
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

  /**
   * Returns a future that completes when H2 has committed all journal records that are at least
   * {@code ageMs} milliseconds old.
   */
  public CompletableFuture<?> journalWritten(long ageMs) {
    // Call counts() only to take the lock briefly. Another thread may be applying an entry, and may
    // have added its records in memory without having queued them for H2 yet. Taking the lock waits
    // for that thread to finish the entry.
    var _ = counts();
    return journal.hasUnwrittenFrom(nowMs() - ageMs)
        ? writer.commit()
        : CompletableFuture.completedFuture(true);
  }

  /** Returns an estimate of the current log time, in milliseconds since 1970. */
  public long nowMs() {
    return clock.estimateMs();
  }

  /**
   * Registers an observer that is called for each journal record whose command this replica
   * proposed as the leader.
   */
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

  /** Returns the number of applied orders, and the running hash of the last order. */
  public LogPrefix head() {
    return state.prefix();
  }

  /** Returns the position of the last entry that was applied. */
  public synchronized LogPosition applied() {
    return state.applied();
  }

  /**
   * Returns the listener that remembers which member leads in each term. {@code OrderHistoryReader}
   * uses this to report under which leader an order was placed.
   */
  public LeadershipListener leaderObserver() {
    return state.terms();
  }

  public LogTerms terms() {
    return state.terms();
  }

  public ApplyTimes applyTimes() {
    return applyTimes;
  }

  /** Returns the log time: the latest timestamp of any applied command. */
  public long logTimeMs() {
    return state.logTimeMs();
  }

  public LogClock clock() {
    return clock;
  }

  public synchronized int tombstones() {
    return state.tombstones().size();
  }

  /** Returns how many row changes have not been written to H2 yet. */
  public int pendingRows() {
    return writer.pending();
  }

  /**
   * Returns the ranges of orders that were fetched from other members since this process started.
   */
  public List<FetchedOrders.Range> fetched() {
    return fetched.ranges();
  }

  /** Returns how many orders the H2 file contained when it was opened. */
  public long ordersAtStart() {
    return ordersAtStart;
  }
}
