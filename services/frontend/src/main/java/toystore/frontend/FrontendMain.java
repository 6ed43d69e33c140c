package toystore.frontend;

import com.github.benmanes.caffeine.cache.Ticker;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.cache.LeaseRenewer;
import toystore.cache.ProductCache;
import toystore.call.SocketNodeCaller;
import toystore.cluster.ClusterReader;
import toystore.config.CacheSettings;
import toystore.config.Role;
import toystore.config.SecuritySettings;
import toystore.config.StoreConfig;
import toystore.frontend.calloff.CallOffRoutes;
import toystore.frontend.checkout.CheckoutMetrics;
import toystore.frontend.checkout.CheckoutQueries;
import toystore.frontend.checkout.CheckoutRefusals;
import toystore.frontend.checkout.CheckoutRoutes;
import toystore.frontend.checkout.CheckoutSender;
import toystore.frontend.checkout.JournalPurchases;
import toystore.frontend.feed.FeedRoutes;
import toystore.frontend.http.CrossOriginReads;
import toystore.frontend.http.JournalQueries;
import toystore.frontend.http.ReadMetrics;
import toystore.frontend.http.RefundOptions;
import toystore.frontend.leader.LeaderMetrics;
import toystore.frontend.leader.OrderReader;
import toystore.frontend.pool.PoolQueries;
import toystore.frontend.product.CatalogReader;
import toystore.frontend.product.LastKnownProducts;
import toystore.frontend.product.ProductChangesRoute;
import toystore.frontend.product.ProductQueries;
import toystore.frontend.product.ProductReader;
import toystore.frontend.purchase.CustomerPurchases;
import toystore.frontend.purchase.OrderQueries;
import toystore.frontend.purchase.PurchaseMetrics;
import toystore.frontend.purchase.PurchaseRoute;
import toystore.frontend.purchase.PurchaseSender;
import toystore.frontend.purchase.RestoreReader;
import toystore.frontend.purchase.ScanQueries;
import toystore.frontend.rehearsal.Rehearsal;
import toystore.frontend.report.RevenueReportRoute;
import toystore.frontend.report.RevenueReports;
import toystore.frontend.report.TakingsRoute;
import toystore.frontend.stream.EventStreams;
import toystore.frontend.ticket.DoorMetrics;
import toystore.frontend.ticket.TicketQueries;
import toystore.frontend.ticket.TicketRoutes;
import toystore.frontend.ticket.TicketSender;
import toystore.frontend.token.AccessRoute;
import toystore.frontend.token.TokenPoller;
import toystore.node.Node;
import toystore.node.Understudy;
import toystore.node.access.TokenRegistry;
import toystore.node.admission.ConnectionLimit;
import toystore.node.admission.Entrance;
import toystore.node.admission.LongBodies;
import toystore.node.heap.RushHeap;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.NodeDetails;
import toystore.protocol.message.NodeStatus;
import toystore.tls.CertificateFiles;
import toystore.tls.TokenFile;

/**
 * Starts a front end with the arguments {@code --node frontend --data DIR}. A front end stores
 * nothing on disk.
 */
public final class FrontendMain {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);

  private static final int MIN_PLACES = 256;

  private FrontendMain() {}

  public static void main(String[] args) {
    Node.run(args, Role.FRONTEND, FrontendMain::assemble);
  }

  private static void assemble(Node node) throws GeneralSecurityException {
    StoreConfig config = node.config();
    Entrance entrance = entrance(config);
    node.limitHeap(() -> RushHeap.limitWith(entrance));
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT_TIMEOUT));
    LeaderMetrics leaderMetrics = new LeaderMetrics(node::config, node.metrics());
    LeaderClient orders = LeaderClient.of(caller, node::config, Role.ORDER, leaderMetrics);
    leaderMetrics.show(orders, node.metrics());
    LeaderClient catalog = LeaderClient.of(caller, node::config, Role.CATALOG, LeaderObserver.NONE);
    ProductCache cache =
        config.cache().enabled()
            ? ProductCache.create(config.cache(), Ticker.systemTicker(), node.metrics())
            : null;
    CatalogReader catalogReader =
        node.onStop("products", new CatalogReader(catalog, config, node.metrics()));
    ProductReader products =
        new ProductReader(
            cache, lastKnownProducts(node, cache), catalogReader, config, Ticker.systemTicker());
    TokenRegistry tokens = tokens(node);
    PurchaseSender purchases =
        node.onStop(
            "purchases",
            new PurchaseSender(
                orders,
                config,
                () -> tokens != null && tokens.featureLevel() >= FeatureLevel.CHECKOUTS,
                node.metrics()));
    PurchaseReadiness readiness =
        node.onStop("readiness", new PurchaseReadiness(catalog, orders, entrance::isBusy));
    PurchaseMetrics requests = new PurchaseMetrics(node.metrics());
    CheckoutMetrics steps = new CheckoutMetrics(node.metrics());
    BusyState busy = new BusyState(entrance, readiness::ready);
    busy.show(node.metrics());
    ClusterReader nodes = StoreReader.nodes(node.name(), node::config, caller, busy::isBusy);
    OrderReader orderReader = new OrderReader(caller, node::config, nodes::isSilent);
    RestoreReader restores = new RestoreReader(orderReader);
    Duration timeout = config.http().requestDeadline();
    StoreReader store = new StoreReader(nodes, orderReader, restores, catalog, steps, timeout);
    Meters.gauge(
        node.metrics(),
        "toystore.can.buy",
        "Whether people can buy, as this front end sees the nodes.",
        store::canBuy);
    int maxConnections = ConnectionLimit.ofThisProcess(config.security().encrypted());
    EventStreams streams = new EventStreams(store, maxConnections / 2);
    Meters.gauge(
        node.metrics(),
        "toystore.streams.open",
        "Live streams with a reader.",
        streams::openStreams);
    streams.start();
    CheckoutSender sales = node.onStop("checkouts", new CheckoutSender(orders, config));
    CheckoutRefusals refusals = new CheckoutRefusals(products, node.metrics());
    CustomerPurchases withCustomer = new JournalPurchases(sales, refusals);
    int maxBodyBytes = config.http().maxBodyBytes();
    RefundOptions refundOptions = new RefundOptions(orderReader, config.office());
    NodeRoutes all =
        new FrontendRoutes(
                new PurchaseRoute(
                    purchases, withCustomer, refusals, products, requests, maxBodyBytes),
                new OrderQueries(orderReader, restores, orders, timeout),
                new CheckoutRoutes(
                    sales,
                    refusals,
                    new LongBodies(timeout),
                    maxBodyBytes,
                    new AccessRoute(config.security())::maySell),
                new CheckoutQueries(new JournalQueries(orderReader)),
                new TicketRoutes(
                    node.onStop("tickets", new TicketSender(orders, config)),
                    new DoorMetrics(node.metrics()),
                    maxBodyBytes),
                new TicketQueries(new JournalQueries(orderReader)),
                new FeedRoutes(orderReader),
                new RevenueReportRoute(
                    new RevenueReports(CheckoutPaths.SALES, orderReader, orders::leader, timeout)),
                new TakingsRoute(
                    new RevenueReports(
                        CheckoutPaths.TAKINGS, orderReader, orders::leader, timeout)),
                refundOptions,
                new ProductQueries(products, catalogReader),
                new PoolQueries(catalogReader.pages()),
                new ProductChangesRoute(catalog, config.http()),
                streams,
                new ScanQueries(orderReader),
                new CallOffRoutes(
                    orders, new JournalQueries(orderReader), refundOptions, config.http()),
                cache,
                node.requestLog())
            .routes(new ReadMetrics(node.metrics()), steps, config);
    all.enterBy(entrance);
    if (!config.http().corsOrigins().isEmpty()) {
      all.filterFirst(new CrossOriginReads(config.http().corsOrigins()));
    }
    if (tokens != null) {
      all.accept(tokens);
      // In a rush, the buyers take every connection of the other caller.
      SocketNodeCaller own = node.onStop("token caller", caller.withOwnConnections());
      node.onStop(
          "tokens",
          new TokenPoller(
              node.name(),
              tokens,
              LeaderClient.of(own, node::config, Role.ORDER, LeaderObserver.NONE)));
    }
    if (config.tracing().enabled()) {
      all.observeWith(node.onStop("tracing", new RequestTracing(config, node.name())));
    }
    Understudy understudy = node.understudy();
    if (understudy != null) {
      node.onStop(
          "rehearsal", new Rehearsal(node, understudy, caller, readiness::ready).start(all));
    }
    node.serve(all, () -> status(node, readiness, busy, orders, cache, requests));
    // Registered after the server, so that the streams end before the server stops.
    node.onStop("streams", streams);
    if (cache != null) {
      // The lease must exist only while the server accepts invalidations.
      node.onStop(
          "lease",
          new LeaseRenewer(cache, catalog, config.url(node.self()), config.cache().lease()));
    }
  }

  /** With more places, a store sells no more, and all other requests wait longer. */
  private static Entrance entrance(StoreConfig config) {
    return new Entrance(
        Set.of(ApiPaths.ORDERS, ApiPaths.CHECKOUTS),
        Math.max(MIN_PLACES, config.batch().maxSize()),
        config.http().requestDeadline().dividedBy(2),
        System::nanoTime);
  }

  private static @Nullable TokenRegistry tokens(Node node) {
    SecuritySettings security = node.config().security();
    if (!security.encrypted()) {
      return null;
    }
    TokenFile file =
        Understudy.isPlaying()
            ? Rehearsal.tokensIn(node.directory())
            : new TokenFile(new CertificateFiles(security.certificateDirectory()).tokens());
    return new TokenRegistry(file, Ticker.systemTicker());
  }

  private static @Nullable LastKnownProducts lastKnownProducts(
      Node node, @Nullable ProductCache cache) {
    CacheSettings settings = node.config().cache();
    return cache == null || !settings.serveStale()
        ? null
        : new LastKnownProducts(cache, settings, Ticker.systemTicker(), node.metrics());
  }

  private static NodeStatus status(
      Node node,
      PurchaseReadiness readiness,
      BusyState busy,
      LeaderClient orders,
      @Nullable ProductCache cache,
      PurchaseMetrics requests) {
    return NodeStatus.withoutLog(
            node.name(),
            "frontend",
            readiness.state(),
            node.config().cluster(),
            orders.leader(),
            ProcessHandle.current().pid(),
            node.uptimeSeconds(),
            System.currentTimeMillis())
        .withDetails(
            new NodeDetails(
                null,
                null,
                null,
                null,
                null,
                cache == null ? null : cache.describe(node.config().cache().size()),
                null,
                requests.successful(),
                busy.describe(),
                null));
  }
}
