package toystore.node.start;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import toystore.call.NodeCaller;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.node.access.AccessControl;
import toystore.node.failure.StartRefusedException;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeServer;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.NodeStatus;
import toystore.tls.PeerIdentity;

/**
 * Exchanges announcements over HTTP. Listens on the API port of the member, because the listeners
 * of the node start only after the member has files. Answers requests for the status of the node
 * too, so that an operator sees what the node waits for.
 */
public final class AnnouncementServer implements NewGroupCheck.Announcements {
  /** At the first start of a store, all its processes compete for the processors. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final StoreConfig config;
  private final NodeCaller caller;
  private final Supplier<NodeStatus> status;
  private final String ownPath;

  /** The path with which each other member announces that it has no files. */
  private final Map<String, String> membersByPath;

  /** For each other member, a future that completes when that member has announced itself. */
  private final Map<String, CompletableFuture<Boolean>> announced;

  private final NodeServer server;

  private AnnouncementServer(
      StoreConfig config, Topology.Node self, NodeCaller caller, Supplier<NodeStatus> status) {
    this.config = config;
    this.caller = caller;
    this.status = status;
    this.ownPath = path(config, self);
    this.membersByPath =
        config.nodes(self.role()).stream()
            .filter(node -> !node.name().equals(self.name()))
            .collect(Collectors.toMap(node -> path(config, node), Topology.Node::name));
    this.announced =
        membersByPath.values().stream()
            .collect(Collectors.toMap(member -> member, _ -> new CompletableFuture<>()));
    this.server = NodeServer.startTemporary(config, self, this::answer);
  }

  private static String path(StoreConfig config, Topology.Node node) {
    return ApiPaths.NEW_MEMBERS
        + "/"
        + URLEncoder.encode(config.cluster(), StandardCharsets.UTF_8)
        + "/"
        + node.name();
  }

  /**
   * Starts to listen.
   *
   * @param status supplies the status of this node
   * @throws StartRefusedException if the port is in use
   */
  public static AnnouncementServer start(
      StoreConfig config, Topology.Node self, NodeCaller caller, Supplier<NodeStatus> status) {
    return new AnnouncementServer(config, self, caller, status);
  }

  /** Whether a member itself has sent a request, if its certificate shows who has sent it. */
  private boolean isFrom(String member, ServerRequest request) {
    if (!config.security().encrypted()) {
      return true;
    }
    PeerIdentity peer = AccessControl.identity(request.remotePeer());
    return peer != null && peer.name().equals(member);
  }

  private void answer(ServerRequest request, ServerResponse response) {
    String path = request.prologue().uriPath().rawPath();
    String member = membersByPath.get(path);
    if (member != null && isFrom(member, request)) {
      response.send();
      // This server closes as soon as all other members are known. A member that had not received
      // its answer by then would later find that the group has voted.
      announcementOf(member).complete(true);
    } else if (path.equals(ApiPaths.STATUS)) {
      ApiResponses.sendJson(request, response, status.get());
    } else {
      response.status(Status.SERVICE_UNAVAILABLE_503).header(HeaderNames.RETRY_AFTER, "1").send();
    }
  }

  @Override
  public boolean announceTo(String member) throws IOException {
    // A member that has files does not know this path.
    Duration timeout = caller.patience().stretch(TIMEOUT);
    CompletableFuture<Boolean> answer =
        caller
            .call(config.url(config.node(member)) + ownPath, null, timeout)
            .thenApply(NodeReply::ok);
    try {
      // The member can announce itself and close its server while this call connects. Helidon may
      // then neither answer nor close the connection, so the announcement must also end this wait.
      return announcementOf(member)
          .applyToEither(answer, isNew -> isNew)
          .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(member + " does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + member, e);
    }
  }

  private CompletableFuture<Boolean> announcementOf(String member) {
    return Objects.requireNonNull(announced.get(member), member);
  }

  @Override
  public Set<String> received() {
    return announced.keySet().stream()
        .filter(member -> announcementOf(member).isDone())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public void close() {
    server.close();
  }
}
