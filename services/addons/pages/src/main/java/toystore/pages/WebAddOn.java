package toystore.pages;

import static toystore.node.access.Access.ADMIT;
import static toystore.node.access.Access.BROWSE;
import static toystore.node.access.Access.READ;
import static toystore.node.access.Access.SELL;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import java.util.function.Function;
import toystore.frontend.addon.PagesAddOn;
import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.internal.http.ApiPaths;
import toystore.node.Node;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.node.overload.ConnectionLimit;
import toystore.pages.page.PageFiles;
import toystore.pages.page.PageRoutes;
import toystore.pages.page.QrRoute;
import toystore.pages.stream.EventStreams;
import toystore.pages.stream.ReopenedStreams;
import toystore.settings.StoreConfig;

/**
 * Starts the event streams of a front end, and lists the routes of the web pages and the streams.
 */
public final class WebAddOn implements PagesAddOn {
  @Override
  public Pages start(Node node, Leaders leaders, NodeReaders readers, SalesAddOn.Sales sales) {
    StoreConfig config = node.config();
    StoreReader store =
        new StoreReader(
            readers.statuses(),
            readers.orders(),
            readers.restores(),
            leaders.catalog(),
            sales,
            config.http().requestDeadline());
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
    return new WebRoutes(
        streams, new PageRoutes(config.currency(), config.zone(), WebAddOn::isStaff));
  }

  /**
   * Returns whether the client of the current request is authenticated and may sell. A store
   * without certificates authenticates no clients, so there the result is always false.
   */
  private static boolean isStaff() {
    IdentifiedClient client = IdentifiedClient.current();
    return client != null && client.access().contains(SELL);
  }

  private record WebRoutes(EventStreams streams, PageRoutes pages) implements Pages {
    @Override
    public void addTo(NodeRoutes routes) {
      ReopenedStreams reopened = new ReopenedStreams();
      routes
          .answerErrorsWith((request, response, problem) ->
              reopened.send(request, response, problem)
                  || PageRoutes.explainRefusal(request, response, problem))
          .get(READ, ApiPaths.CLUSTER, streams::clusterState)
          .get(READ, ApiPaths.STREAMS + "/orders", streams::allOrders)
          .get(READ, ApiPaths.STREAMS + "/products", streams::products)
          .get(READ, ApiPaths.STREAMS + "/cluster", streams::cluster)
          .get(READ, ApiPaths.STREAMS, streams::topics)
          .get(READ, PageFiles.STORE, pages::store)
          .get(READ, PageFiles.CONSOLE, pages::file)
          .get(SELL, PageFiles.OFFICE, pages::file)
          .get(SELL, QrRoute.PATH, new QrRoute())
          .get(ADMIT, PageFiles.DOOR, pages::file)
          .get(BROWSE, PageFiles.FOLDER + "*", pages::file);
    }

    @Override
    public Handler paged(Function<ServerRequest, Source> sources, int pageSize) {
      return streams.paged(sources, pageSize);
    }

    @Override
    public void close() {
      streams.close();
    }
  }
}
