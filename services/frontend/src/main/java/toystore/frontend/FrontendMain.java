package toystore.frontend;

import java.security.GeneralSecurityException;
import java.util.Set;
import toystore.frontend.addon.PagesAddOn;
import toystore.frontend.addon.RehearsalAddOn;
import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.frontend.purchase.PurchaseSender;
import toystore.frontend.token.ClientTokens;
import toystore.internal.http.ApiPaths;
import toystore.node.AddOns;
import toystore.node.Node;
import toystore.node.NodeStart;
import toystore.node.heap.RushHeap;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.Entrance;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/**
 * Starts a front end with the arguments {@code --node frontend --data DIR}. A front end stores
 * nothing on disk.
 */
public final class FrontendMain {
  private static final int MIN_CONCURRENT_SALES = 256;

  private FrontendMain() {}

  public static void main(String[] args) {
    NodeStart.run(args, Role.FRONTEND, FrontendMain::assemble);
  }

  private static void assemble(Node node) throws GeneralSecurityException {
    Entrance entrance = entrance(node.config());
    node.limitHeap(() -> RushHeap.limitWith(entrance));
    Leaders leaders = Leaders.connect(node);
    Products products = Products.start(node, leaders.catalog());
    ClientTokens tokens = ClientTokens.read(node);
    PurchaseSender purchases =
        node.onStop(
            "purchases", new PurchaseSender(leaders.orders(), node.config(), node.metrics()));
    FrontendStatus status = FrontendStatus.start(node, entrance, leaders, products.cache());
    NodeReaders readers = NodeReaders.of(node, leaders, status.busy()::isBusy);
    var sales = AddOns.find(SalesAddOn.class).start(node, leaders, readers, products.reader());
    var pages = AddOns.find(PagesAddOn.class).start(node, leaders, readers, sales);

    FrontendRoutes table = new FrontendRoutes(node, leaders, readers, products);
    NodeRoutes routes = table.routes(purchases, status.purchases(), sales, pages);
    routes.limitSalesWith(entrance);
    tokens.guard(routes, node, leaders.caller());
    AddOns.find(RehearsalAddOn.class).start(node, leaders.caller(), status::isReady, routes);
    node.serving().serve(routes, status);
    // Register the pages after the server, so that their event streams end before the server stops.
    // The node stops its parts in reverse order of registration.
    node.onStop("streams", pages);
    // Start the cache's lease last. While this front end has a lease, the catalog sends it cache
    // invalidations, so the server must already be running.
    products.startLease(node, leaders.catalog());
  }

  /**
   * Creates the {@link Entrance}, which limits the number of new purchases and checkouts that are
   * in progress at once. A higher limit would not raise the throughput of sales, and would make all
   * other requests wait longer.
   */
  private static Entrance entrance(StoreConfig config) {
    return new Entrance(
        Set.of(ApiPaths.ORDERS, ApiPaths.CHECKOUTS),
        Math.max(MIN_CONCURRENT_SALES, config.batch().maxSize()),
        config.http().requestDeadline().dividedBy(2),
        System::nanoTime);
  }
}
