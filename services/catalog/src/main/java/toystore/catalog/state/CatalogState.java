package toystore.catalog.state;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductRow;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.db.storage.WriteBehind;
import toystore.internal.codec.RecordCodec;
import toystore.internal.stored.catalog.Stock;
import toystore.node.requestlog.RequestLog;
import toystore.replica.LogClock;
import toystore.replica.MissedStateFetcher;

/**
 * The products and holds of one catalog, as its Raft log determines them. Commands are applied in
 * memory and written to H2 later. This is the <em>applied</em> state. Clients read the
 * <em>published</em> state in {@link toystore.node.cache.ChangePublisher}, which gets a change only
 * once no cache can show the old state.
 */
public final class CatalogState implements ReplicatedState {
  private static final System.Logger LOG = System.getLogger(CatalogState.class.getName());

  private final Database database;
  private final OtherCatalogs otherCatalogs;
  private final MissedStateFetcher<EndedHoldKey, CatalogPage> fetcher;
  private final WriteBehind<CatalogRowChange> writer;
  private final CatalogStateMachine state;
  private final AppliedProducts products;
  private final AppliedHolds holds;
  private final CatalogFile file;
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
    this.products = new AppliedProducts(this, state);
    this.holds = new AppliedHolds(this, state);
    this.file = new CatalogFile(database);
    clock.observe(state.logTimeMs());
  }

  public AppliedProducts products() {
    return products;
  }

  public AppliedHolds holds() {
    return holds;
  }

  public CatalogFile file() {
    return file;
  }

  /**
   * Turns on the request log for sales. From then on, each sale in a Raft log entry after {@code
   * afterIndex} writes a line to it. Earlier entries are left out, because a node replays them when
   * it starts, and their lines would look like new sales.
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
      // ProductEdits recognizes a repeated request by its id, and keeps only the latest ids in
      // memory. Commit regularly, so that H2 has each request before its id is evicted from memory.
      var _ = writer.commit().join();
    }
    return result;
  }

  /**
   * Fetches from the leader the state that this catalog has missed, and replaces its own state with
   * it. The ended holds come page by page, so that neither side has to keep all of them in memory.
   * Until the last page has arrived, this catalog ignores the fetched holds, because it has not
   * applied the entries that ended them.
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
    file.addEnded(page.ended());
    CatalogRowChange.Replaced whole = page.whole();
    return whole == null
        ? recoveredPosition()
        : replace(
            page,
            whole,
            file.fetchChanges(otherCatalogs, leader, lastChange(), page.position().index()));
  }

  private synchronized void addToFilter(List<EndedHold> ended) {
    state.endedHolds().addToFilter(ended);
  }

  private synchronized long lastChange() {
    return state.edits().lastNumber();
  }

  private synchronized LogPosition replace(
      CatalogPage page, CatalogRowChange.Replaced whole, long lastChange) throws IOException {
    String mismatch = CatalogStateMachine.heldMismatch(whole.products(), whole.openHolds());
    if (mismatch != null) {
      throw new IOException("the state of the other catalog contradicts itself: " + mismatch);
    }
    // This replica continued to apply entries while the pages were fetched. If it has reached the
    // position of the fetched state, it keeps its own state.
    if (page.position().index() <= state.applied().index()) {
      return writer.drain().join();
    }
    state.replace(page.position(), whole, page.time());
    clock.observe(state.logTimeMs());
    state.edits().adoptUpTo(lastChange);
    return writer.install(page.position(), List.of(whole, page.time())).join();
  }

  /**
   * Replaces the stock of a stopped catalog, drops its open holds, and advances its applied log
   * index by one.
   *
   * @param orders the number of orders that the new rows reflect
   * @param records the number of records of the journal that the new rows reflect
   */
  public synchronized void replaceStock(
      long term, List<ProductRow> rows, long orders, long records) {
    LogPosition position = new LogPosition(term, state.applied().index() + 1);
    CatalogRowChange.Replaced whole = new CatalogRowChange.Replaced(rows, List.of());
    CatalogRowChange.Time time =
        new CatalogRowChange.Time(
            state.logTimeMs(),
            database.read(CatalogTables::time).prunedBeforeMs(),
            orders,
            records == 0 ? null : records,
            state.leaseMs());
    state.replace(position, whole, time);
    var _ = writer.install(position, List.of(whole, time)).join();
  }

  /** Returns whether the import of a new store's initial products is still incomplete. */
  public synchronized boolean isEmpty() {
    return !state.isImported();
  }

  /**
   * Returns whether the products come from a backup and no command has been applied since. The next
   * command then raises the versions of all products.
   */
  public synchronized boolean isJustRestored() {
    return state.isJustRestored();
  }

  public Stock.Report report() {
    List<ProductRow> rows;
    long index;
    long followed;
    synchronized (this) {
      followed = state.followed();
      rows = state.products().all();
      index = state.applied().index();
    }
    return new Stock.Report(
        index, rows.stream().map(ProductRow::stock).toList(), followed == 0 ? null : followed);
  }

  /**
   * Returns the copy of the stock that this catalog made when it applied the {@link
   * CatalogCommand.Fence} at this log index. Returns null if that entry is not applied yet or the
   * copy is no longer kept.
   */
  public Stock.@Nullable Fenced fenced(long index) {
    StockFences.Fence fence = fenceAt(index);
    return fence == null ? null : fence.comparable();
  }

  private synchronized StockFences.@Nullable Fence fenceAt(long index) {
    return state.fences().at(index);
  }

  /** How many changes of rows have not been written to H2. */
  public int pendingRows() {
    return writer.pending();
  }

  /** Returns the latest timestamp of the applied commands, in milliseconds since 1970. */
  public long logTimeMs() {
    return state.logTimeMs();
  }

  /** Returns the order number below which the stock counts all orders as sold. */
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

  /**
   * Returns the length of a cache lease in the last {@link CatalogCommand.LeaseLength}, or null if
   * no leader has recorded a length yet.
   */
  public synchronized @Nullable Long leaseMs() {
    return state.leaseMs();
  }

  /** The number of records of the journal that the stock reflects. */
  public synchronized long followed() {
    return state.followed();
  }

  public LogClock clock() {
    return clock;
  }
}
