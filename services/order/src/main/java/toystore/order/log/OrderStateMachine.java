package toystore.order.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.db.storage.IdIndex;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalWriter;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.catchup.JournalCatchUp;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageInstall;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.LogTerms;
import toystore.order.log.table.OrderIds;
import toystore.order.log.table.OrderLookup;
import toystore.order.log.table.OrderRowChange;
import toystore.order.log.table.OrderTables;
import toystore.order.log.table.Tombstones;
import toystore.order.log.table.UnwrittenOrders;

/**
 * Applies the commands of the order replicas' Raft log in memory, and collects the row changes that
 * must later be written to H2.
 *
 * <p>The <i>log time</i> is the latest timestamp in the applied commands. A <i>tombstone</i> marks
 * a hold that no order may ever use.
 *
 * <p>The lock of {@link OrderLog} guards this class, except for {@link #prefix}, {@link #archived},
 * {@link #logTimeMs}, {@link #isOutdated} and {@link #lookup}.
 */
final class OrderStateMachine implements OrderNumbering.LogView {
  private final Database database;
  private final UnwrittenOrders unwritten = new UnwrittenOrders();
  private final OrderLookup lookup;
  private final RunningHash hasher = new RunningHash();
  private final Tombstones tombstones;
  private final LogTerms terms;
  private final Journal journal;
  private final List<OrderFeature> features;

  private LogPosition applied;
  private volatile LogPrefix prefix;
  private volatile LogPrefix archived;
  private volatile long logTimeMs;

  /**
   * Creates a state machine with the state that an H2 file contains.
   *
   * @param applied the position of the last Raft log entry whose changes the file contains
   */
  OrderStateMachine(
      Database database,
      Journal journal,
      List<OrderFeature> features,
      IdIndex<PlacedOrder> orderIds,
      LogPosition applied) {
    this.features = features;
    this.journal = journal;
    this.applied = applied;
    this.database = database;
    this.archived = database.readForLog(OrderTables::archived);
    OrderRowChange.Time time = database.readForLog(OrderTables::time);
    this.logTimeMs = time.nowMs();
    this.tombstones = new Tombstones(database, time.prunedBeforeMs());
    this.terms = new LogTerms(database);
    this.prefix = database.readForLog(OrderTables::all);
    this.lookup =
        new OrderLookup(
            database, unwritten, orderIds, () -> prefix.orders(), () -> archived.orders());
  }

  OrderLookup lookup() {
    return lookup;
  }

  LogPrefix prefix() {
    return prefix;
  }

  /** Returns the count and the running hash of the orders that were archived and dropped. */
  LogPrefix archived() {
    return archived;
  }

  LogPosition applied() {
    return applied;
  }

  OrderRowChange.Time time() {
    return new OrderRowChange.Time(logTimeMs, tombstones.prunedBeforeMs());
  }

  long logTimeMs() {
    return logTimeMs;
  }

  Tombstones tombstones() {
    return tombstones;
  }

  /**
   * Frees the in-memory copies of the rows that H2 has committed up to a position. The thread that
   * writes to H2 calls this method without the lock.
   */
  void persisted(LogPosition position) {
    unwritten.persisted(position.index());
    journal.committed();
  }

  LogTerms terms() {
    return terms;
  }

  /**
   * Advances the log position past an entry that contains no command.
   *
   * @param changes receives the changes of rows
   */
  void skip(LogPosition position, List<OrderRowChange> changes) {
    terms.observe(position, changes);
    applied = position;
  }

  /**
   * Applies a command.
   *
   * @param changes receives the changes of rows
   * @return the result as {@link OrderLogCommand} describes it
   */
  Object apply(LogPosition position, OrderLogCommand command, List<OrderRowChange> changes) {
    long before = logTimeMs;
    logTimeMs = Math.max(before, command.timeMs());
    Object result =
        switch (command) {
          case OrderLogCommand.Place place -> place(place, position, changes);
          case OrderLogCommand.Resolve resolve -> resolve(resolve, position, changes);
          case OrderLogCommand.Prune prune -> prune(prune, changes);
          case OrderLogCommand.ToJournal toJournal -> record(toJournal, position, changes);
          case OrderLogCommand.Fence fence -> prefix.orders();
          case OrderLogCommand.Archive archive -> archive(archive, changes);
        };
    // Write the log time to H2 even if no other row has changed. If a later command has an earlier
    // timestamp, its rows get the current log time instead. A replica that had lost this time in a
    // restart would then write different rows than the other replicas.
    if (!changes.isEmpty() || logTimeMs != before) {
      changes.add(time());
    }
    terms.observe(position, changes);
    applied = position;
    return result;
  }

  private List<OrderLogCommand.Outcome> place(
      OrderLogCommand.Place place, LogPosition position, List<OrderRowChange> changes) {
    long placedAtMs = place.placedAtMs() == null ? logTimeMs : place.placedAtMs();
    List<OrderLogCommand.Outcome> outcomes = new ArrayList<>(place.entries().size());
    for (OrderLogCommand.Entry entry : place.entries()) {
      outcomes.add(
          switch (OrderNumbering.decide(this, entry)) {
            case OrderNumbering.Repeat repeat -> new OrderLogCommand.Duplicate(repeat.row());
            case OrderNumbering.Refuse refuse -> new OrderLogCommand.Voided();
            case OrderNumbering.Append append -> {
              LoggedOrder row =
                  entry.order(hasher, append.number(), prefix.hash(), placedAtMs, position.index());
              append(row, changes);
              yield new OrderLogCommand.Numbered(row.number());
            }
          });
    }
    return outcomes;
  }

  private void append(LoggedOrder row, List<OrderRowChange> changes) {
    unwritten.add(row);
    prefix = LogPrefix.upTo(row);
    changes.add(new OrderRowChange.Placed(row));
  }

  private List<?> record(
      OrderLogCommand.ToJournal command, LogPosition position, List<OrderRowChange> changes) {
    Journal.View book = journal.forLog();
    JournalRecord last = book.last();
    if (last != null && last.stamp().logIndex() >= position.index()) {
      // An interrupted catch-up has already fetched the journal records of this entry, but perhaps
      // not the orders that they place. So do not run the command again, and only add the missing
      // orders.
      JournalRecord record = book.placing(prefix.orders());
      while (record != null && record.stamp().logIndex() == position.index()) {
        placeOrders(record, changes);
        record = book.placing(prefix.orders());
      }
      return List.of();
    }
    JournalWriter writer =
        writer(new JournalRecord.Stamp(position.index(), logTimeMs, command.wallMs()), changes);
    writer.begin();
    if (command instanceof OrderLogCommand.RaiseLevel raise) {
      writer.raise(raise.level());
    } else if (command instanceof OrderLogCommand.NoteLoss loss) {
      writer.noteLoss(loss.report());
    }

    List<Object> answers = new ArrayList<>();
    features.forEach(feature -> answers.addAll(feature.apply(command, writer)));
    return Collections.unmodifiableList(answers);
  }

  /**
   * Returns a writer for the journal records of one Raft log entry. The writer adds each record and
   * its orders to this state, and appends the resulting row changes to {@code changes}.
   */
  JournalWriter writer(JournalRecord.Stamp stamp, List<OrderRowChange> changes) {
    JournalWriter.Orders orders =
        new JournalWriter.Orders() {
          @Override
          public long nextNumber() {
            return prefix.orders();
          }

          @Override
          public boolean hasOrder(UUID orderId) {
            return byOrderId(orderId) != null;
          }

          @Override
          public boolean isOutdated(UUID orderId) {
            return OrderStateMachine.this.isOutdated(orderId);
          }

          @Override
          public boolean isVoid(UUID holdId, long askedAtMs) {
            return OrderNumbering.isVoid(OrderStateMachine.this, holdId, askedAtMs);
          }

          @Override
          public void append(JournalRecord record) {
            changes.add(new OrderRowChange.Recorded(journal.add(record)));
            placeOrders(record, changes);
          }
        };
    return new JournalWriter(journal.forLog(), orders, stamp);
  }

  private void placeOrders(JournalRecord record, List<OrderRowChange> changes) {
    while (prefix.orders() < record.ordersAfter()) {
      append(record.order(hasher, prefix.orders(), prefix.hash()), changes);
    }
  }

  private Hold.Report resolve(
      OrderLogCommand.Resolve resolve, LogPosition position, List<OrderRowChange> changes) {
    List<Hold.Settled> settled = new ArrayList<>();
    List<UUID> released = new ArrayList<>();
    Set<UUID> holdsWithOrder = lookup.withOrderForLog(holdsWithoutOrderId(resolve.holds()));
    Map<UUID, Predicate<UUID>> usedHoldsByKey = new HashMap<>();
    for (Hold.InDoubt doubt : resolve.holds()) {
      UUID holdId = doubt.holdId();
      UUID orderId = doubt.orderId();
      if (orderId != null
          && usedHoldsByKey.computeIfAbsent(orderId, journal.forLog()::holdsOf).test(holdId)) {
        // A journal record has used this hold. Leave the hold out of the report, because the
        // catalog marks the hold as used when it reads that record.
        continue;
      }
      if (orderId == null
          ? holdsWithOrder.contains(holdId)
          : OrderNumbering.settles(this, holdId, orderId)) {
        PlacedOrder row = orderId == null ? null : byOrderId(orderId);
        settled.add(new Hold.Settled(holdId, row == null ? Hold.Settled.UNKNOWN : row.number()));
      } else {
        released.add(holdId);
        if (!isTombstoned(holdId)) {
          changes.add(tombstones.add(holdId, logTimeMs, position.index()));
        }
      }
    }
    return new Hold.Report(settled, released);
  }

  private static Set<UUID> holdsWithoutOrderId(List<Hold.InDoubt> doubts) {
    return doubts.stream()
        .filter(doubt -> doubt.orderId() == null)
        .map(Hold.InDoubt::holdId)
        .collect(Collectors.toSet());
  }

  private Long prune(OrderLogCommand.Prune prune, List<OrderRowChange> changes) {
    tombstones.prune(prune.beforeMs());
    changes.add(time());
    return tombstones.prunedBeforeMs();
  }

  private Long archive(OrderLogCommand.Archive archive, List<OrderRowChange> changes) {
    long count = archive.end() - archive.first();
    if (archive.first() == archived.orders()
        && archive.end() < prefix.orders()
        && count > 0
        && count <= ArchivedOrders.MAX_DROPPED) {
      ArchivedRange range = lookup.rangeForLog(archived, (int) count);
      if (range.hash().equals(archive.hash())) {
        drop(range, changes);
        archived = LogPrefix.upTo(range);
      }
    }
    return archived.orders();
  }

  private void drop(ArchivedRange range, List<OrderRowChange> changes) {
    if (range.first() == 0) {
      // Create the tables of archived orders before the first drop. Readers query these tables as
      // soon as the count of archived orders is above zero.
      OrderIds.createArchive(database);
    }
    range.orders().forEach(order -> changes.add(new OrderRowChange.Remains(order)));
    changes.add(new OrderRowChange.Dropped(range));
  }

  @Override
  public long nextNumber() {
    return prefix.orders();
  }

  @Override
  public @Nullable PlacedOrder byOrderId(UUID orderId) {
    return lookup.byOrderIdForLog(orderId);
  }

  @Override
  public boolean isOutdated(UUID orderId) {
    for (OrderFeature feature : features) {
      if (feature.forbids(orderId, prefix.orders())) {
        return true;
      }
    }

    return false;
  }

  @Override
  public boolean isTombstoned(UUID holdId) {
    return tombstones.contains(holdId);
  }

  @Override
  public long prunedBeforeMs() {
    return tombstones.prunedBeforeMs();
  }

  /**
   * Checks that a page of missed orders continues this replica's orders and journal, and computes
   * the row changes for it. This already changes some state in memory, so if this method returns,
   * the caller must {@linkplain #install install} the page.
   *
   * @throws IOException if the page does not continue this replica's orders or journal
   */
  OrderPageInstall prepare(OrderPage page) throws IOException {
    List<OrderRowChange> changes = new ArrayList<>(page.rows().size() + 1);
    List<JournalRecord> records = JournalCatchUp.missing(journal.forLog(), page);
    LogPrefix dropped = prepareRanges(page.ranges(), changes);
    LogPrefix after = prefix.orLonger(dropped);
    for (LoggedOrder row : page.rows()) {
      // This replica continued to apply entries while it fetched the page, so it may already have
      // some of the rows.
      if (row.number() >= after.orders()) {
        if (!after.isContinuedBy(hasher, row)) {
          throw new IOException("order " + row.number() + " does not continue this replica's log");
        }
        after = LogPrefix.upTo(row);
        changes.add(new OrderRowChange.Placed(row));
      }
    }
    LogPosition position = applied;
    if (page.complete()) {
      position = page.position().index() > applied.index() ? page.position() : applied;
      changes.addAll(page.tombstones());
      changes.addAll(terms.skipped(applied, position));
      changes.add(
          new OrderRowChange.Time(
              Math.max(logTimeMs, page.time().nowMs()),
              Math.max(tombstones.prunedBeforeMs(), page.time().prunedBeforeMs())));
    }
    records.forEach(record -> changes.add(new OrderRowChange.Recorded(journal.add(record))));
    // Raise the count of archived orders before H2 drops their rows. A reader that misses a row can
    // then tell that the order is archived.
    archived = dropped;
    return new OrderPageInstall(page, after, position, changes);
  }

  /**
   * Checks the archived ranges of a page, and adds their row changes to {@code changes}. Returns
   * the count and the running hash of the archived orders after these ranges are installed.
   */
  private LogPrefix prepareRanges(List<ArchivedRange> ranges, List<OrderRowChange> changes)
      throws IOException {
    LogPrefix dropped = archived;
    for (ArchivedRange range : ranges) {
      // Skip a range that this replica already has, but only if the range matches its checksum. A
      // damaged range can lack its last orders, and so look like a range that this replica already
      // has. Skipping it would make no progress, and the replica would fetch the same range
      // forever.
      if (range.end() > dropped.orders() || !range.isIntact()) {
        LoggedOrder own = lookup.byNumberForLog(range.end() - 1);
        if (range.first() != dropped.orders()
            || !range.isIntact()
            || (own != null && !own.hash().equals(range.hash()))) {
          throw new IOException(
              "the archived orders from "
                  + range.first()
                  + " on do not continue this replica's log");
        }
        drop(range, changes);
        dropped = LogPrefix.upTo(range);
      }
    }
    return dropped;
  }

  /**
   * Adds a page to the state in memory. Before this call, the caller must write the changes of the
   * page to H2. The caller must hold the lock from {@link #prepare} until this method returns, so
   * that no entry is applied in that time.
   */
  void install(OrderPageInstall install) {
    OrderPage page = install.page();
    prefix = install.prefix();
    if (page.complete()) {
      tombstones.addAll(page.tombstones());
      tombstones.prune(page.time().prunedBeforeMs());
      logTimeMs = Math.max(logTimeMs, page.time().nowMs());
      terms.install(install.changes());
      applied = install.position();
    }
  }
}
