package toystore.catalog.state;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.hold.EndedHoldTable;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.pool.TermsRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.catalog.product.ProductRow;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.Database;
import toystore.db.storage.LogPositionTable;
import toystore.db.storage.StorageException;
import toystore.db.storage.WriteBehind;
import toystore.node.requestlog.RequestLog;
import toystore.protocol.api.ApiException;
import toystore.protocol.checkout.BasketHold;
import toystore.protocol.checkout.CheckoutIds;
import toystore.protocol.checkout.PoolChanges;
import toystore.protocol.checkout.StockMove;
import toystore.protocol.codec.RecordCodec;
import toystore.protocol.message.CatalogEdits;
import toystore.protocol.message.Hold;
import toystore.protocol.message.HoldStatus;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.Stock;
import toystore.replica.LogClock;
import toystore.replica.MissedStateFetcher;

/**
 * The products and holds of one catalog as its log determines them. Commands are applied in memory
 * and written to H2 later. This is the <em>applied</em> state; clients read the published state of
 * {@link toystore.node.cache.ChangePublisher}.
 */
public final class CatalogState implements ReplicatedState {
  private static final System.Logger LOG = System.getLogger(CatalogState.class.getName());

  private final Database database;
  private final OtherCatalogs otherCatalogs;
  private final MissedStateFetcher<EndedHoldKey, CatalogPage> fetcher;
  private final WriteBehind<CatalogRowChange> writer;
  private final CatalogStateMachine state;
  private final LogClock clock = new LogClock();
  private long edits;

  /**
   * Loads the state from the H2 file.
   *
   * @param otherCatalogs the source from which this catalog fetches state that it has missed
   * @throws StorageException if the rows contradict each other
   */
  public CatalogState(
      Database database, WriteBehind.FlushPolicy flushPolicy, OtherCatalogs otherCatalogs) {
    this.database = database;
    this.otherCatalogs = otherCatalogs;
    this.fetcher = new MissedStateFetcher<>(otherCatalogs);
    this.writer = new WriteBehind<>(database, CatalogTables::write, flushPolicy, this::persisted);
    this.state = new CatalogStateMachine(database, writer.persisted());
    clock.observe(state.logTimeMs());
  }

  /**
   * Logs each sale in the entries after an index. A start applies earlier entries again, whose
   * lines would look like further sales.
   */
  public synchronized void logTo(RequestLog log, long afterIndex) {
    state.logTo(log, afterIndex);
  }

  private void persisted(LogPosition position) {
    state.endedHolds().persisted(position);
  }

  @Override
  public boolean isFence(byte[] command) {
    return command[0] == RecordCodec.tag(CatalogCommand.Fence.class);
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
    state.skip(position);
    writer.append(position, List.of());
  }

  @Override
  public boolean applyMayBlock() {
    return writer.isHalfFull();
  }

  @Override
  public CompletableFuture<LogPosition> persist() {
    return writer.drain();
  }

  @Override
  public synchronized Object apply(LogPosition position, byte[] command) {
    if (position.index() <= state.applied().index()) {
      return CatalogCommand.Result.EMPTY;
    }
    List<CatalogRowChange> changes = new ArrayList<>();
    CatalogCommand decoded = CatalogCommand.decode(command);
    CatalogCommand.Result result = state.apply(position, decoded, changes);
    clock.observe(state.logTimeMs());
    writer.append(position, changes);
    if (decoded instanceof CatalogCommand.Edit && ++edits % (ProductEdits.REMEMBERED / 2) == 0) {
      // H2 must have each request before memory forgets it.
      var _ = writer.commit().join();
    }
    return result;
  }

  /**
   * Fetches the ended holds that this catalog has missed, page by page, so that neither side has to
   * keep all of them in memory. Until the last page is installed, this catalog ignores the fetched
   * holds, because it has not applied the entries that ended them.
   */
  @Override
  public LogPosition install(String leader) throws IOException {
    long[] installed = new long[1];
    LogPosition reached =
        fetcher.installAll(
            leader,
            EndedHoldKey.after(recoveredPosition().index()),
            page -> {
              installed[0] += page.ended().size();
              return installPage(leader, page);
            });
    LOG.log(
        Level.INFO,
        "installed the state of {0} up to {1}, with {2} ended holds",
        leader,
        reached,
        installed[0]);
    return reached;
  }

  private LogPosition installPage(String leader, CatalogPage page) throws IOException {
    addToFilter(page.ended());
    database
        .write(
            transaction -> {
              EndedHoldTable.write(transaction, page.ended());
              return page.ended().size();
            })
        .join();
    CatalogRowChange.Replaced whole = page.whole();
    return whole == null
        ? recoveredPosition()
        : replace(page, whole, fetchChanges(leader, page.position().index()));
  }

  /**
   * Writes the changes of products that this catalog has missed, page by page. They count only
   * after {@link #replace}.
   *
   * @return the number of the last change up to this index of the log
   */
  private long fetchChanges(String leader, long maxLogIndex) throws IOException {
    long last = lastChange();
    while (true) {
      List<ProductChangeRow> page = otherCatalogs.changes(leader, last, maxLogIndex);
      if (page.isEmpty()) {
        return last;
      }
      database
          .write(
              transaction -> {
                ProductChangeTable.write(transaction, page);
                return page.size();
              })
          .join();
      last = page.getLast().recorded().number();
    }
  }

  private synchronized long lastChange() {
    return state.edits().lastNumber();
  }

  /**
   * The recorded changes of products after a number, sorted by number, at most {@code limit}.
   *
   * @param maxLogIndex changes by entries after this index are left out
   */
  public List<ProductChangeRow> changesAfter(long number, long maxLogIndex, int limit) {
    return database.read(
        connection -> ProductChangeTable.after(connection, number, maxLogIndex, limit));
  }

  /** The written changes after a number, with or without automatic restocks and pools. */
  public List<ProductChangeRow> history(long number, boolean full, int limit) {
    return full
        ? changesAfter(number, Long.MAX_VALUE, limit)
        : database.read(
            connection -> ProductChangeTable.ofProductsAfter(connection, number, limit));
  }

  private synchronized void addToFilter(List<EndedHold> ended) {
    state.endedHolds().addToFilter(ended);
  }

  private synchronized LogPosition replace(
      CatalogPage page, CatalogRowChange.Replaced whole, long lastChange) throws IOException {
    String mismatch = CatalogStateMachine.heldMismatch(whole.products(), whole.openHolds());
    if (mismatch != null) {
      throw new IOException("the state of the other catalog contradicts itself: " + mismatch);
    }
    // The log continued to apply entries while the pages were fetched.
    if (page.position().index() <= state.applied().index()) {
      return writer.drain().join();
    }
    state.replace(page.position(), whole, page.time());
    clock.observe(state.logTimeMs());
    state.edits().adoptUpTo(lastChange);
    return writer.install(page.position(), List.of(whole, page.time())).join();
  }

  /**
   * Replaces the stock of a stopped catalog, drops its open holds, and moves it to the next index.
   *
   * @param orders the number of orders that the products reflect
   * @param records the number of records of the journal that they reflect
   */
  public synchronized void replaceStock(
      long term, List<ProductRow> products, long orders, long records) {
    LogPosition position = new LogPosition(term, state.applied().index() + 1);
    CatalogRowChange.Replaced whole = new CatalogRowChange.Replaced(products, List.of());
    CatalogRowChange.Time time =
        new CatalogRowChange.Time(
            state.logTimeMs(),
            database.read(CatalogTables::time).prunedBeforeMs(),
            orders,
            records == 0 ? null : records);
    state.replace(position, whole, time);
    var _ = writer.install(position, List.of(whole, time)).join();
  }

  /**
   * Returns the next page for another catalog, which already has the ended holds up to this key.
   */
  public CatalogPage missedAfter(EndedHoldKey key, int limit) {
    // The file contains the state at exactly one position. The other catalog gets later entries
    // through the log.
    return database.readSnapshot(
        connection -> {
          LogPosition position = LogPositionTable.readApplied(connection);
          List<EndedHold> ended = EndedHoldTable.after(connection, key, position.index(), limit);
          return CatalogPage.at(
              position,
              CatalogTables.time(connection),
              ended.size() < limit
                  ? new CatalogRowChange.Replaced(
                      CatalogTables.products(connection),
                      List.copyOf(CatalogTables.openHolds(connection).values()))
                  : null,
              ended);
        });
  }

  /** All products and pools in listing order. */
  public synchronized List<ProductRow> products() {
    return state.products().all();
  }

  public synchronized @Nullable ProductRow product(String name) {
    return state.products().get(name);
  }

  /** The name of a product that looks like this name in any letter case, or null. */
  public synchronized @Nullable String lookalike(String name) {
    return state.products().lookalike(name);
  }

  /** A product with what its pools allow, or null. */
  public synchronized @Nullable EffectiveProduct effective(String name) {
    ProductRow row = product(name);
    return row == null ? null : EffectiveProduct.of(row, state.products()::get);
  }

  public synchronized int productCount() {
    return state.products().size() - poolCount();
  }

  /** See {@link toystore.protocol.pool.CatalogSize}. */
  public synchronized long bytes() {
    return state.products().bytes();
  }

  public synchronized int poolCount() {
    return state.products().shared().poolCount();
  }

  /**
   * The pool with this name.
   *
   * @throws ApiException with status 404 if there is none, or 410 if it is retired and must not be
   */
  public synchronized ProductRow pool(String name, boolean mayBeRetired) {
    ProductRow row = product(name);
    if (row == null || !row.pool()) {
      throw new ApiException(TermsRules.notFound(name, state.products().similarPool(name)));
    }
    if (row.retired() && !mayBeRetired) {
      throw new ApiException(TermsRules.retired(name));
    }
    return row;
  }

  /** The pools after a place in listing order that are not retired, at most {@code limit}. */
  public synchronized List<ProductRow> poolsAfter(int place, int limit) {
    return state.products().shared().poolsAfter(place, limit);
  }

  /** The next page for the order leader's copy of the shared rows. */
  public synchronized PoolChanges.Page poolChanges(PoolChanges.Since since, Supplier<UUID> epochs) {
    return state.products().shared().page(since, epochs, state.products()::get);
  }

  /** Whether {@link CatalogCommand.Advance} would open or close anything at this time. */
  public synchronized boolean isDue(long wallMs) {
    return state.products().schedule().isDue(wallMs);
  }

  /** The time of the next opening, if that is not after {@code wallMs}. */
  public synchronized OptionalLong nextOpening(long wallMs) {
    ProductTable products = state.products();
    return products
        .schedule()
        .first(wallMs, name -> !requireNonNull(products.get(name)).saleTerms().opened());
  }

  /** The products after a position in listing order, at most {@code limit}. */
  public synchronized List<ProductRow> productsAfter(int position, int limit) {
    return state.products().after(position, limit);
  }

  /**
   * The products that refill and have nothing on hand, in listing order, at most {@code limit}.
   *
   * @param held whether to return those with open holds, or those without
   */
  public synchronized List<ProductRow> outOfStock(boolean held, int limit) {
    return state.products().outOfStock(product -> (product.held() > 0) == held, limit);
  }

  /** Whether the first import of products is still incomplete. */
  public synchronized boolean isEmpty() {
    return !state.isImported();
  }

  /** Whether the products come from a backup, and get their versions with the next command. */
  public synchronized boolean isJustRestored() {
    return state.isJustRestored();
  }

  /** Whether {@link CatalogCommand.Rename} would change names that an older version stored. */
  public synchronized boolean hasOldNames() {
    return !state.products().canonicalNames().isEmpty();
  }

  /** See {@link CatalogEdits.Mark}. */
  public synchronized CatalogEdits.Mark mark(UUID process) {
    return new CatalogEdits.Mark(process, state.products().edits().count(), lastChange() + 1);
  }

  /** The rows that were edited after a count of this process, or all for the count -1. */
  public CatalogEdits editsAfter(UUID process, long count) {
    CatalogEdits.Mark mark;
    long index;
    boolean whole;
    List<ProductRow> rows;
    synchronized (this) {
      mark = mark(process);
      index = state.applied().index();
      whole = state.products().edits().wasClearedAfter(count);
      rows = whole ? products() : state.products().editedAfter(count);
    }
    return new CatalogEdits(mark, index, whole, rows.stream().map(ProductRow::stock).toList());
  }

  public Stock.Report report() {
    List<ProductRow> products;
    long index;
    long followed;
    synchronized (this) {
      followed = state.followed();
      products = state.products().all();
      index = state.applied().index();
    }
    return new Stock.Report(
        index, products.stream().map(ProductRow::stock).toList(), followed == 0 ? null : followed);
  }

  /**
   * The stock of this catalog at a fence, or null if the fence is not applied yet or its stock is
   * no longer kept.
   */
  public Stock.@Nullable Fenced fenced(long index) {
    StockFences.Fence fence = fenceAt(index);
    return fence == null ? null : fence.comparable();
  }

  private synchronized StockFences.@Nullable Fence fenceAt(long index) {
    return state.fences().at(index);
  }

  /**
   * The open holds that were made before a time of the log, oldest first, at most {@code limit}.
   */
  public synchronized List<Hold.InDoubt> doubtful(long beforeMs, int limit) {
    return state.openHolds().stream()
        .filter(hold -> hold.heldAtMs() < beforeMs)
        .sorted(Comparator.comparingLong(HoldRow::heldAtMs))
        .limit(limit)
        .map(HoldRow::inDoubt)
        .toList();
  }

  /** What the next entry would answer to these holds if it would refuse them all, or else null. */
  public synchronized CatalogCommand.@Nullable Result refusals(List<Hold> holds) {
    return state.isJustRestored() ? null : state.refusals(holds);
  }

  /** Likewise for baskets. The result is also null unless the stock has exactly these moves. */
  public synchronized CatalogCommand.@Nullable Result refusals(
      StockMove.Page moves, List<BasketHold> baskets) {
    return state.isJustRestored() ? null : state.refusals(moves, baskets);
  }

  /** The state of the hold with this id. */
  public HoldStatus holdStatus(UUID holdId) {
    if (isOpen(holdId)) {
      return new HoldStatus(holdId, HoldStatus.State.OPEN, null);
    }
    EndedHold ended = state.endedHolds().find(holdId);
    return ended == null
        ? new HoldStatus(holdId, HoldStatus.State.UNKNOWN, null)
        : new HoldStatus(
            holdId,
            ended.settled() ? HoldStatus.State.SETTLED : HoldStatus.State.RELEASED,
            ended.logIndex());
  }

  private synchronized boolean isOpen(UUID holdId) {
    return state.isOpen(holdId);
  }

  public synchronized int openHolds() {
    return state.openHolds().size();
  }

  /** How many changes of rows have not been written to H2. */
  public int pendingRows() {
    return writer.pending();
  }

  /** The latest time that a command of this log carries. */
  public long logTimeMs() {
    return state.logTimeMs();
  }

  /** Returns those of the given sales whose hold has not ended, except those of the journal. */
  public synchronized List<OrdersSince.Sale> notEnded(List<OrdersSince.Sale> sales) {
    return sales.stream()
        .filter(sale -> !CheckoutIds.isFromJournal(sale.holdId()) && !state.hasEnded(sale.holdId()))
        .toList();
  }

  /** The order number below which the stock accounts for all orders. */
  public synchronized long ordersBelow() {
    return state.ordersBelow();
  }

  /**
   * Whether it is certain that no front end has a cache lease from an earlier leader ({@link
   * CatalogCommand.Leases}).
   */
  public synchronized boolean leasesEnded() {
    return state.leasesEnded();
  }

  /** The number of records of the journal that the stock reflects. */
  public synchronized long followed() {
    return state.followed();
  }

  public LogClock clock() {
    return clock;
  }
}
