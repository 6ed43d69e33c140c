package toystore.catalog;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.RowFilter;
import toystore.catalog.recovery.CatalogCatchUp;
import toystore.catalog.state.CatalogState;
import toystore.db.log.NotLeaderException;
import toystore.db.log.tls.PeerRole;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.CheckoutPaths;
import toystore.internal.message.OrderHead;
import toystore.internal.message.ProductPageRequest;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.step.BasketHold;
import toystore.node.access.Access;
import toystore.node.cache.CacheSessions;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.node.requestlog.RequestLog;
import toystore.replica.LeaderReadCheck;
import toystore.replica.ReadGuard;
import toystore.replica.Replica;
import toystore.settings.CacheSettings;
import toystore.settings.StoreConfig;

/**
 * The HTTP endpoints of a catalog. Only the leader answers, and readers get the published state.
 */
final class CatalogRoutes {
  private static final HeaderName ETAG = HeaderNames.ETAG;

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
    ReadGuard guard = replica.readGuard();
    Handler products = guard.leaderOnly(this::products);
    String filtered = CheckoutPaths.FILTERED + ApiPaths.PRODUCTS;
    return new NodeRoutes()
        .message(
            ApiPaths.HOLDS, Hold.Batch.class, Set.of(PeerRole.ORDER), guard.leaderOnly(this::holds))
        .message(
            ApiPaths.PRODUCT_READS,
            ProductReadRequest.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::productReads))
        .message(
            ApiPaths.PRODUCT_PAGES,
            ProductPageRequest.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::productPage))
        .message(
            ApiPaths.LEASE,
            CacheLeaseMessages.Renewal.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::lease))
        .message(
            ApiPaths.LEASE_RETURN,
            CacheLeaseMessages.Return.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::leaseReturn))
        .message(
            CheckoutPaths.HOLDS,
            BasketHold.Batch.class,
            Set.of(PeerRole.ORDER),
            guard.leaderOnly(this::baskets))
        .message(
            CheckoutPaths.POOL_EDITS,
            ProductChanges.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::changeProducts))
        .get(CheckoutPaths.FULL + ApiPaths.PRODUCTS + "/{name}", guard.leaderOnly(this::product))
        .get(CheckoutPaths.FULL + ApiPaths.PRODUCTS, products)
        .get(ApiPaths.PRODUCTS + "/{name}", guard.leaderOnly(this::product))
        .get(ApiPaths.PRODUCTS, products)
        .get(filtered, products)
        .get(CheckoutPaths.FULL + filtered, products)
        .get(ApiPaths.HOLDS + "/{id}", guard.leaderOnly(this::holdStatus))
        .get(ApiPaths.STOCK, guard.leaderOnly(this::stock))
        .get(CatalogEdits.PATH, guard.leaderOnly(this::edits))
        .post(ApiPaths.FENCE, guard.leaderOnly(this::fence))
        .get(ApiPaths.FENCED_STOCK, this::fencedStock)
        .get(ApiPaths.PRODUCT_CHANGES, guard.leaderOnly(this::productChanges))
        .get(Access.NODE, ApiPaths.ACCOUNTED_ORDERS, guard.leaderOnly(this::accounted))
        .get(Access.NODE, CatalogCatchUp.CHANGES_PATH, this::missedChanges)
        .get(Access.NODE, CatalogCatchUp.PATH, this::missedState);
  }

  private void accounted(ServerRequest request, ServerResponse response) throws Exception {
    ApiResponses.sendJson(request, response, comparison.storeAccounted());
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

  private static boolean wantsFull(ServerRequest request) {
    return request.path().path().startsWith(CheckoutPaths.FULL);
  }

  /** The view of a product that a request asks for. */
  private Object view(ServerRequest request, ProductViews.Shown shown) {
    return wantsFull(request) ? views.full(shown, refills) : shown.product().product();
  }

  /** Makes a read linearizable. Only the full view depends on sale times. */
  private void awaitCurrent(ServerRequest request) throws Exception {
    readCheck.await();
    if (wantsFull(request)) {
      clock.advance();
    }
  }

  private ProductReadRequest.Answers productReads(ProductReadRequest reads) throws Exception {
    var _ = confirmed.by(this::confirmLeadership);
    List<ProductReadRequest.Answer> answers = reads.names().stream().map(views::read).toList();
    answers.forEach(answer -> logRead(answer.product()));
    return new ProductReadRequest.Answers(answers);
  }

  /** An unknown name stays out of the log, because it could be a client's secret. */
  private void logRead(ShortProduct.@Nullable Versioned found) {
    requestLog.write(() ->
        found == null
            ? "read an unknown product"
            : "read "
                + found.product().name()
                + ": "
                + (found.retired() ? "retired" : found.product().quantity() + " left"));
  }

  private void product(ServerRequest request, ServerResponse response) throws Exception {
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    awaitCurrent(request);
    ProductViews.Shown shown = views.product(name);
    logRead(shown.product());
    response.header(ETAG, "\"" + shown.product().version() + "\"");
    ApiResponses.sendData(request, response, view(request, shown));
  }

  private void products(ServerRequest request, ServerResponse response) throws Exception {
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    awaitCurrent(request);
    String after = RequestParameters.afterName(request);
    List<Object> products =
        views
            .page(after, limit, RowFilter.of(request, replica.state().products()::poolsAfter, zone))
            .stream()
            .map(product -> view(request, product))
            .toList();
    ApiResponses.sendData(request, response, products);
  }

  private ProductReadRequest.Answers productPage(ProductPageRequest page) throws Exception {
    readCheck.await();
    int limit = Math.clamp(page.limit(), 1, ApiPaths.PRODUCT_PAGE);
    return new ProductReadRequest.Answers(
        views.page(page.after(), limit, RowFilter.ALL).stream()
            .map(shown -> new ProductReadRequest.Answer(shown.product(), false, null))
            .toList());
  }

  private ProductChanges.Changed changeProducts(ProductChanges changes) throws Exception {
    opening.awaitOpen(timeout);
    return refused.decide(changes, () -> editor.edit(changes, encrypted));
  }

  /** The record of all changes of products. */
  private void productChanges(ServerRequest request, ServerResponse response) throws Exception {
    replica.readGuard().awaitAllCommitted(timeout);
    var _ = replica.state().persist().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE);
    List<ProductChanges.Listed> recorded =
        replica.state().file().changesAfter(after, Long.MAX_VALUE, limit).stream()
            .map(row -> ProductChanges.Listed.of(row.recorded(), row.changeId()))
            .toList();
    ApiResponses.sendData(request, response, recorded);
  }

  private void missedChanges(ServerRequest request, ServerResponse response) {
    ApiResponses.sendMessage(
        request,
        response,
        CatalogCatchUp.changes(
            replica.state(),
            RequestParameters.after(request),
            RequestParameters.number(request, "index", 0)));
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

  /** The applied state with all quantities, so that the stock can be verified. */
  private void stock(ServerRequest request, ServerResponse response) throws Exception {
    replica.readGuard().awaitAllCommitted(timeout);
    ApiResponses.sendJson(request, response, replica.state().report());
  }

  private void edits(ServerRequest request, ServerResponse response) throws Exception {
    if (request.query().contains(OrderHead.GLANCE)) {
      ApiResponses.sendJson(request, response, replica.state().products().mark(process));
      return;
    }
    boolean known = process.toString().equals(RequestParameters.text(request, "process"));
    long after = known ? RequestParameters.after(request) : -1;
    readCheck.await();
    ApiResponses.sendJson(request, response, replica.state().products().editsAfter(process, after));
  }

  private void holdStatus(ServerRequest request, ServerResponse response) throws Exception {
    UUID holdId = holdId(request.path().pathParameters().get("id"));
    replica.readGuard().awaitAllCommitted(timeout);
    ApiResponses.sendJson(request, response, replica.state().holds().status(holdId));
  }

  private void fence(ServerRequest request, ServerResponse response) throws Exception {
    ApiResponses.sendJson(request, response, new Stock.Fence(proposer.fence()));
  }

  /**
   * Answers with the stock of this replica at a fence. Does not wait until the fence is applied.
   */
  private void fencedStock(ServerRequest request, ServerResponse response) {
    Stock.Fenced fenced = replica.state().fenced(RequestParameters.number(request, "index", 0));
    if (fenced == null) {
      throw new ApiException(404, "this catalog does not know that fence");
    }
    ApiResponses.sendJson(request, response, fenced);
  }

  private void missedState(ServerRequest request, ServerResponse response) {
    EndedHoldKey after =
        new EndedHoldKey(
            RequestParameters.number(request, "after", 0), holdId(request.query().get("hold")));
    ApiResponses.sendMessage(request, response, CatalogCatchUp.page(replica.state(), after));
  }

  private static UUID holdId(String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException(400, "hold must be a UUID", e);
    }
  }
}
