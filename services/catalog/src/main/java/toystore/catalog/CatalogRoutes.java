package toystore.catalog;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductRow;
import toystore.catalog.product.RowFilter;
import toystore.catalog.recovery.CatalogCatchUp;
import toystore.catalog.state.CatalogState;
import toystore.db.log.NotLeaderException;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.Data;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.ProductPageRequest;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.step.BasketHold;
import toystore.node.cache.CacheSessions;
import toystore.node.http.NodeRoutes;
import toystore.node.requestlog.RequestLog;
import toystore.node.rpc.CallContext;
import toystore.protocol.api.Product;
import toystore.replica.LeaderReadCheck;
import toystore.replica.Replica;
import toystore.settings.CacheSettings;
import toystore.settings.StoreConfig;

/**
 * Serves the calls that other nodes and tools make to a catalog about products and stock. Readers
 * get the published state of a product: the newest state that is committed and that no front end's
 * cache contradicts (docs/internals/design/cache.md).
 */
final class CatalogRoutes {
  private final Replica<CatalogState> replica;
  private final HoldService holds;
  private final ProductEditor editor;
  private final ConfirmedLeadership confirmed;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final OrderComparison comparison;
  private final ProductViews views;
  private final SaleClock clock;
  private final CacheSessions sessions;
  private final Duration timeout;
  private final ZoneId zone;
  private final CacheSettings cache;
  private final boolean refills;
  private final RequestLog requestLog;

  private final boolean encrypted;
  private final LeaderReadCheck readCheck;
  private final RefusedEdits refused = new RefusedEdits();
  private final UUID process = UUID.randomUUID();

  CatalogRoutes(
      Replica<CatalogState> replica,
      CatalogOperations operations,
      CatalogOpening opening,
      OrderComparison comparison,
      ProductViews views,
      SaleClock clock,
      CacheSessions sessions,
      StoreConfig config,
      RequestLog requestLog) {
    this.requestLog = requestLog;
    this.replica = replica;
    this.holds = operations.holds();
    this.editor = operations.editor();
    this.confirmed = operations.commits().confirmed();
    this.proposer = operations.proposer();
    this.opening = opening;
    this.comparison = comparison;
    this.views = views;
    this.clock = clock;
    this.sessions = sessions;
    this.timeout = config.http().requestDeadline();
    this.zone = config.zoneId();
    this.cache = config.cache();
    this.encrypted = config.security().encrypted();
    this.refills = config.catalog().restockTo() > 0;
    this.readCheck = replica.readGuard().leaderReads(opening::awaitOpen, timeout);
  }

  NodeRoutes routes() {
    CatalogState state = replica.state();
    return new NodeRoutes()
        .serve(CatalogCalls.HOLDS, this::holds)
        .serve(CatalogCalls.BASKET_HOLDS, this::baskets)
        .serve(CatalogCalls.PRODUCT_READS, this::productReads)
        .serve(CatalogCalls.PRODUCT_VERSIONS, this::productPage)
        .serve(CatalogCalls.RENEW_LEASE, this::lease)
        .serve(CatalogCalls.RETURN_LEASE, this::leaseReturn)
        .serve(CatalogCalls.EDIT, this::changeProducts)
        .serve(CatalogCalls.FULL_PRODUCT, this::fullProduct)
        .serve(CatalogCalls.FULL_PRODUCTS, this::fullProducts)
        .serve(CatalogCalls.PRODUCT, this::product)
        .serve(CatalogCalls.PRODUCTS, this::products)
        // Only front ends of release 2.0.0 use the next two paths.
        .serve(CatalogCalls.PRODUCTS.at("/filtered/products"), this::products)
        .serve(CatalogCalls.FULL_PRODUCTS.at("/full/filtered/products"), this::fullProducts)
        .serve(CatalogCalls.HOLD_STATUS, hold -> committed().holds().status(hold.id()))
        .serve(CatalogCalls.STOCK, _ -> committed().report())
        .serve(CatalogCalls.EDITS, this::edits)
        .serve(CatalogCalls.UNCONFIRMED_EDIT_MARK, _ -> state.products().mark(process))
        .serve(CatalogCalls.FENCE, _ -> new Stock.Fence(proposer.fence()))
        .serve(CatalogCalls.FENCED_STOCK, this::fencedStock)
        .serve(CatalogCalls.PRODUCT_CHANGES, this::productChanges)
        .serve(CatalogCalls.ACCOUNTED_ORDERS, _ -> comparison.storeAccounted())
        .serve(
            CatalogCatchUp.CHANGES,
            known -> CatalogCatchUp.changes(state, known.after(), known.index()))
        .serve(
            CatalogCatchUp.STATE,
            known -> CatalogCatchUp.page(state, new EndedHoldKey(known.after(), known.hold())));
  }

  /** Waits until this replica has applied all committed entries, and returns its state. */
  private CatalogState committed() throws InterruptedException {
    replica.readGuard().awaitAllCommitted(timeout);
    return replica.state();
  }

  private Hold.Answers holds(Hold.Batch batch) throws Exception {
    opening.awaitOpen(timeout);
    List<Hold.Answer> answers = holds.hold(batch);
    return new Hold.Answers(replica.state().logTimeMs(), answers);
  }

  private BasketHold.Answers baskets(BasketHold.Batch batch) throws Exception {
    opening.awaitOpen(timeout);
    return holds.baskets(batch);
  }

  private ProductReadRequest.Answers productReads(ProductReadRequest reads) throws Exception {
    var _ = confirmed.confirmBy(this::confirmLeadership);
    List<ProductReadRequest.Answer> answers = reads.names().stream().map(views::read).toList();
    answers.forEach(answer -> logRead(answer.product()));
    return new ProductReadRequest.Answers(answers);
  }

  /**
   * Writes the read of a product to the request log. The name of an unknown product is left out,
   * because a client could have sent a secret as the name.
   */
  private void logRead(ShortProduct.@Nullable Versioned found) {
    requestLog.write(() ->
        found == null
            ? "read an unknown product"
            : "read "
                + found.product().name()
                + ": "
                + (found.retired() ? "retired" : found.product().quantity() + " left"));
  }

  private Encoded<Data<ShortProduct>> product(CatalogCalls.Name product) throws Exception {
    readCheck.await();
    return Encoded.data(shown(product).product().product());
  }

  private Encoded<Data<Product>> fullProduct(CatalogCalls.Name product, CallContext call)
      throws Exception {
    call.await(_ -> awaitCurrentTimes(), timeout);
    return Encoded.data(views.full(shown(product), refills));
  }

  private ProductViews.Shown shown(CatalogCalls.Name product) {
    ProductViews.Shown shown = views.product(InputLimits.checkName(product.name()));
    logRead(shown.product());
    return shown;
  }

  /**
   * Confirms that this catalog still leads, and then commits the opening or closing of every sale
   * whose time has come. A linearizable read of a product with all its fields needs both steps,
   * because one of the fields says whether the sale is open.
   */
  private void awaitCurrentTimes() throws Exception {
    readCheck.await();
    clock.advance();
  }

  /**
   * Returns a page of products in the short view, which has only name, price and quantity. The page
   * omits the products that the seller has hidden from buyers ({@code listed} is false), because
   * the short view has no field that could mark them as hidden.
   */
  private Encoded<Data<List<ShortProduct>>> products(CatalogCalls.Listing listing)
      throws Exception {
    readCheck.await();
    return Encoded.data(
        page(listing, row -> row.saleSetup().described().offered())
            .map(shown -> shown.product().product())
            .toList());
  }

  private Encoded<Data<List<Product>>> fullProducts(CatalogCalls.Listing listing) throws Exception {
    awaitCurrentTimes();
    return Encoded.data(page(listing, _ -> true).map(shown -> views.full(shown, refills)).toList());
  }

  private Stream<ProductViews.Shown> page(
      CatalogCalls.Listing listing, Predicate<ProductRow> shown) {
    RowFilter filter = RowFilter.of(listing, replica.state().products()::poolsAfter, zone);
    return views.page(listing.after(), listing.limit(), filter, shown).stream();
  }

  private ProductReadRequest.Answers productPage(ProductPageRequest page) throws Exception {
    readCheck.await();
    int limit = Math.clamp(page.limit(), 1, ApiPaths.PRODUCT_PAGE);
    return new ProductReadRequest.Answers(
        views.page(page.after(), limit, RowFilter.ALL, _ -> true).stream()
            .map(shown -> new ProductReadRequest.Answer(shown.product(), false, null))
            .toList());
  }

  private ProductChanges.Changed changeProducts(ProductChanges changes) throws Exception {
    opening.awaitOpen(timeout);
    return refused.decide(changes, () -> editor.edit(changes, encrypted));
  }

  private Encoded<Data<List<ProductChanges.Listed>>> productChanges(CatalogCalls.ChangesAfter page)
      throws Exception {
    var _ = committed().persist().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    return Encoded.data(
        replica.state().file().changesAfter(page.after(), Long.MAX_VALUE, page.limit()).stream()
            .map(row -> ProductChanges.Listed.of(row.recorded(), row.changeId()))
            .toList());
  }

  private CacheLeaseMessages.Grant lease(CacheLeaseMessages.Renewal renewal) throws Exception {
    opening.awaitOpen(timeout);
    Duration deduction = confirmed.leaseDeduction(cache, this::confirmLeadership);
    return sessions.renew(renewal, deduction);
  }

  private boolean confirmLeadership() throws InterruptedException, NotLeaderException {
    readCheck.await();
    return true;
  }

  private CacheLeaseMessages.Return leaseReturn(CacheLeaseMessages.Return message) {
    sessions.dropped(message.session());
    return message;
  }

  private CatalogEdits edits(CatalogCalls.EditsAfter known) throws Exception {
    readCheck.await();
    return replica
        .state()
        .products()
        .editsAfter(process, process.equals(known.process()) ? known.after() : -1);
  }

  private Stock.Fenced fencedStock(CatalogCalls.FenceIndex fence) {
    Stock.Fenced fenced = replica.state().fenced(fence.index());
    if (fenced == null) {
      throw new ApiException(404, "this catalog does not know that fence");
    }
    return fenced;
  }
}
