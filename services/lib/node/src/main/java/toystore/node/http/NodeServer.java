package toystore.node.http;

import io.helidon.common.socket.SocketOptions;
import io.helidon.http.HeaderValues;
import io.helidon.http.encoding.ContentEncodingContext;
import io.helidon.http.media.MediaContext;
import io.helidon.metadata.MetadataDiscovery;
import io.helidon.service.registry.GlobalServiceRegistry;
import io.helidon.service.registry.ServiceRegistry;
import io.helidon.service.registry.ServiceRegistryConfig;
import io.helidon.service.registry.ServiceRegistryManager;
import io.helidon.webserver.ListenerConfig;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.HttpRouting;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.NodeStatus;
import toystore.node.access.AccessControl;
import toystore.node.access.ListenerEncryption;
import toystore.node.access.ProxySocket;
import toystore.node.failure.StartRefusedException;
import toystore.node.http.request.CheckedHttpSelector;
import toystore.node.overload.ClientConnections;
import toystore.node.overload.ConnectionLimit;
import toystore.node.overload.Entrance;
import toystore.node.overload.LimitedConnections;
import toystore.node.overload.PacedAccepts;
import toystore.node.rpc.MessageConnectionSelector;
import toystore.runtime.authority.CertificateSummary;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.NodeSettings;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.Role;
import toystore.settings.SecuritySettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * The listeners of a node. The API listener serves HTTP requests and the binary messages of other
 * nodes. The observe listener serves the health and the metrics of the node. A front end can also
 * serve HTTP at a {@link ProxySocket}. The response to every error is an {@link ApiProblem} in
 * JSON.
 */
public final class NodeServer implements AutoCloseable {
  private static final String OBSERVE = "observe";
  private static final String PROXY = "proxy";
  private static final long MAX_BODY_BYTES = 16L << 20;
  private static final Duration GRACE = Duration.ofSeconds(2);
  private static final Duration TEMPORARY_GRACE = Duration.ofMillis(100);

  /**
   * The maximum time for which a connection may wait for its client to send or receive data before
   * this node closes it. If the client is another node, that node closes an idle connection first,
   * after one minute.
   */
  private static final Duration MAX_IDLE = Duration.ofMinutes(2);

  /**
   * When a front end has reached its limit of connections, it may close a connection whose client
   * has been silent for this time, to make room for a new connection.
   */
  private static final Duration MAX_IDLE_WHEN_FULL = Duration.ofSeconds(1);

  /**
   * The length of the kernel's queue of connections that have not been accepted yet. It is large,
   * because a client that finds the queue full retries only after seconds. Linux caps the length at
   * net.core.somaxconn.
   */
  private static final int BACKLOG = 1 << 15;

  /**
   * Helidon's logger for listeners. Without this strong reference, the logger and the filter that
   * is set below would be garbage-collected.
   */
  private static final Logger LISTENER_LOG =
      Logger.getLogger("io.helidon.webserver.ServerListener");

  static {
    // Suppress a harmless error. Helidon logs it when a listener that is stopping closes a
    // connection that it has just accepted. The client is no worse off than if it had connected
    // slightly later.
    LISTENER_LOG.setFilter(entry -> !(entry.getThrown() instanceof RejectedExecutionException));
  }

  private final WebServer server;

  private NodeServer(WebServer server) {
    this.server = server;
  }

  /**
   * Starts the listeners.
   *
   * @param status supplies the status of this node for responses to {@code /status} and {@code
   *     /health}
   * @throws StartRefusedException if a port is in use
   */
  public static NodeServer start(
      StoreConfig config,
      Topology.Node node,
      NodeRoutes routes,
      PrometheusMeterRegistry metrics,
      Supplier<NodeStatus> status) {
    return start(config, node, routes, metrics, status, MAX_IDLE);
  }

  /**
   * Starts the listeners.
   *
   * @param maxIdle the maximum time for which a connection waits for its client
   */
  static NodeServer start(
      StoreConfig config,
      Topology.Node node,
      NodeRoutes routes,
      PrometheusMeterRegistry metrics,
      Supplier<NodeStatus> status,
      Duration maxIdle) {
    InetAddress address = ListenerAddresses.resolve(node.host());
    ListenerAddresses.requireFree(address, config.observePort(node));
    var release = new ReleaseCheck.Told(node.name(), config.cluster(), ReleaseCheck.RELEASE);
    routes
        .serve(NodeCalls.STATUS, _ -> status.get().plain())
        .serve(NodeCalls.FULL_STATUS, _ -> status.get())
        .serve(NodeCalls.RELEASE, _ -> Encoded.json(release))
        .serve(NodeCalls.SETTINGS, (_, call) -> settings(config, call.ownCertificate()));
    String observePort = "port " + config.observePort(node) + ", the node's observe port";
    routes.pointTo(ApiPaths.METRICS, observePort);
    routes.pointTo(ApiPaths.HEALTH, observePort);
    SecuritySettings security = config.security();
    AccessControl access = new AccessControl(security, routes.tokens());
    routes.calls().refuse(config.topology().changes().lost());
    boolean openToClients = node.role() == Role.FRONTEND;
    int maxConnections = ConnectionLimit.ofThisProcess(security.encrypted());
    CheckedHttpSelector http =
        new CheckedHttpSelector(
            config, new ClientConnections(openToClients ? security.connectionsPerClient() : 0));
    LimitedConnections connections =
        new LimitedConnections(
            maxConnections,
            openToClients ? MAX_IDLE_WHEN_FULL : Duration.ZERO,
            routes.entrance(),
            new MessageConnectionSelector(http, routes.calls()));
    HttpRouting.Builder api = HttpRouting.builder();
    routes.addFirstFilters(api);
    if (openToClients && security.requestsPerClient() > 0) {
      api.addFilter(new RateFilter(security.requestsPerClient()));
    }
    routes.addTo(api, access, new HttpMetrics(metrics));
    WebServerConfig.Builder server =
        builder(config, node, openToClients)
            .addConnectionSelector(connections)
            .backlog(BACKLOG)
            .maxTcpConnections(maxConnections + LimitedConnections.MARGIN)
            .idleConnectionTimeout(maxIdle)
            .idleConnectionPeriod(maxIdle.dividedBy(4))
            .routing(api)
            .putSocket(
                OBSERVE,
                listener(OBSERVE, ConnectionLimit.OF_OBSERVE_LISTENER, maxIdle)
                    .address(address)
                    .port(config.observePort(node))
                    .tls(ListenerEncryption.of(config, node, false))
                    .addConnectionSelector(fewConnections(config))
                    .build())
            .routing(
                OBSERVE,
                routing ->
                    ObserveRoutes.of(routes.onObservePort(), metrics, status)
                        .addTo(routing, access, null));
    ProxySocket proxy = ProxySocket.of(security, node);
    if (proxy == null) {
      return started(server.build(), config, node);
    }
    proxy.prepare();
    int maxPlain = ConnectionLimit.ofThisProcess(false);
    server
        .putSocket(
            PROXY,
            listener(PROXY, maxPlain, maxIdle)
                .bindAddress(proxy.address())
                .backlog(BACKLOG)
                .connectionOptions(proxy.options())
                // This selector handles only HTTP, so the messages between nodes cannot arrive at
                // the proxy's socket.
                .addConnectionSelector(new LimitedConnections(connections, maxPlain, http))
                .build())
        .routing(PROXY, api);
    NodeServer started = started(server.build(), config, node);
    proxy.open();
    return started;
  }

  /** Returns a builder for a listener other than the API listener. */
  private static ListenerConfig.Builder listener(
      String name, int maxConnections, Duration maxIdle) {
    return ListenerConfig.builder()
        .name(name)
        .maxTcpConnections(maxConnections + LimitedConnections.MARGIN)
        .idleConnectionTimeout(maxIdle)
        .idleConnectionPeriod(maxIdle.dividedBy(4))
        .protocolsDiscoverServices(false)
        .maxPayloadSize(MAX_BODY_BYTES)
        .directHandlers(EarlyErrorResponses.handlers())
        .shutdownGracePeriod(GRACE);
  }

  /**
   * Starts only the API listener, as a placeholder while a node is not ready to serve. If the store
   * encrypts its connections, only processes with a certificate can connect. Each connection ends
   * after one response, because the node's regular listener soon replaces this one.
   *
   * @param handler answers all requests
   * @throws StartRefusedException if the port is in use
   */
  public static NodeServer startTemporary(StoreConfig config, Topology.Node node, Handler handler) {
    WebServer server =
        builder(config, node, false)
            .addConnectionSelector(fewConnections(config))
            .maxTcpConnections(ConnectionLimit.OF_OBSERVE_LISTENER + LimitedConnections.MARGIN)
            .shutdownGracePeriod(TEMPORARY_GRACE)
            .routing(routing ->
                routing
                    .addFilter(new RequestFilter())
                    .any((request, response) -> {
                      response.header(HeaderValues.CONNECTION_CLOSE);
                      handler.handle(request, response);
                    }))
            .build();
    return started(server, config, node);
  }

  /**
   * Returns the connection selector for an HTTP listener that has few clients. When the listener is
   * full, it closes idle connections to make room for new connections.
   */
  private static LimitedConnections fewConnections(StoreConfig config) {
    return new LimitedConnections(
        ConnectionLimit.OF_OBSERVE_LISTENER,
        Duration.ZERO,
        Entrance.NONE,
        new CheckedHttpSelector(config, new ClientConnections(0)));
  }

  /** Begins to build a server with the API listener of a node. */
  private static WebServerConfig.Builder builder(
      StoreConfig config, Topology.Node node, boolean openToClients) {
    InetAddress address = ListenerAddresses.resolve(node.host());
    ListenerAddresses.requireFree(address, config.httpPort(node));
    SocketOptions options = SocketOptions.builder().tcpNoDelay(true).build();
    return WebServer.builder()
        .serviceRegistry(emptyRegistry())
        .featuresDiscoverServices(false)
        .protocolsDiscoverServices(false)
        .address(address)
        .port(config.httpPort(node))
        .tls(ListenerEncryption.of(config, node, openToClients))
        .connectionOptions(openToClients ? PacedAccepts.of(options) : options)
        .maxPayloadSize(MAX_BODY_BYTES)
        .shutdownGracePeriod(GRACE)
        .shutdownHook(false)
        .mediaContext(MediaContext.builder().mediaSupportsDiscoverServices(false).build())
        .contentEncoding(
            ContentEncodingContext.builder().contentEncodingsDiscoverServices(false).build())
        .directHandlers(EarlyErrorResponses.handlers());
  }

  private static NodeServer started(WebServer server, StoreConfig config, Topology.Node node) {
    if (!server.start().isRunning()) {
      throw new StartRefusedException(
          "cannot listen on " + node.host() + ":" + config.httpPort(node));
    }
    return new NodeServer(server);
  }

  /**
   * Returns a Helidon service registry that does not search the class path for services. A search
   * would delay the start, and is not needed, because the main class of a node creates all its
   * parts. The registry becomes the global registry of the process, because Helidon uses the global
   * registry in some places, for example for the mappers of parameters.
   */
  private static synchronized ServiceRegistry emptyRegistry() {
    // Without this system property, Helidon would read the manifests of all jars to log their
    // features.
    System.setProperty("io.helidon.metadata.mode", MetadataDiscovery.Mode.NONE.name());
    return GlobalServiceRegistry.configured()
        ? GlobalServiceRegistry.registry()
        : GlobalServiceRegistry.registry(
            ServiceRegistryManager.create(
                    ServiceRegistryConfig.builder()
                        .discoverServices(false)
                        .discoverServicesFromServiceLoader(false)
                        .build())
                .registry());
  }

  @Override
  public void close() {
    server.stop();
  }

  private static NodeSettings settings(StoreConfig config, @Nullable X509Certificate presented) {
    return new NodeSettings(
        config.sharedValues(), presented == null ? null : CertificateSummary.of(presented));
  }
}
