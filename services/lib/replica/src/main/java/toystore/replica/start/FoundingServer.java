package toystore.replica.start;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeServer;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Founding;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Exchanges {@link Founding} records with the other members over HTTP, while new or restored
 * members agree on the id of their group ({@link GroupFounding}).
 *
 * <p>This class runs a temporary server on the member's API port, because the node's regular
 * listeners start only after the member has a group. The server also answers status requests, so
 * that an operator can see that the node is still starting.
 */
public final class FoundingServer implements GroupFounding.Peers {
  private final StoreConfig config;
  private final Topology.Node self;
  private final PeerGroups peers;
  private final PeerGroups catalogs;
  private final Supplier<NodeStatus> status;
  private final NodeServer server;

  private volatile @Nullable MemberGroup shown;

  /**
   * Starts to listen.
   *
   * @param status supplies the status of this node
   * @throws toystore.node.failure.StartRefusedException if the port is in use
   */
  public FoundingServer(
      StoreConfig config, Topology.Node self, NodeCaller caller, Supplier<NodeStatus> status) {
    this.config = config;
    this.self = self;
    this.peers = new PeerGroups(self, self.role(), caller);
    this.catalogs = new PeerGroups(self, Role.CATALOG, caller);
    this.status = status;
    this.server = NodeServer.startTemporary(config, self, this::answer);
  }

  private void answer(ServerRequest request, ServerResponse response) {
    String path = request.prologue().uriPath().rawPath();
    MemberGroup own = shown;
    if (path.equals(NodeCalls.GROUP.path()) && own != null) {
      ApiResponses.sendJson(request, response, own);
    } else if (path.equals(NodeCalls.STATUS.path())) {
      ApiResponses.sendJson(request, response, status.get());
    } else {
      response.status(Status.SERVICE_UNAVAILABLE_503).header(HeaderNames.RETRY_AFTER, "1").send();
    }
  }

  @Override
  public Map<String, MemberGroup> exchange(Founding own, UUID supported) {
    shown = MemberGroup.of(config, self, own, supported);
    return awaitsCatalog(own) ? Map.of() : peers.poll(config);
  }

  /**
   * Returns whether this restored member must wait until the store's only catalog replica, which is
   * on another host, has been restored to the same restore point.
   *
   * <p>The operator may have forgotten to run the restore on that host. If the catalog had several
   * replicas, the restored majority would exclude a replica that was not restored. But a single
   * catalog replica would simply keep running, and the store would sell from its old stock. Waiting
   * costs nothing, because the store cannot sell without the catalog anyway.
   */
  private boolean awaitsCatalog(Founding own) {
    List<Topology.Node> all = config.nodes(Role.CATALOG);
    return own.restored()
        && !own.agreed()
        && all.size() == 1
        && !all.getFirst().host().equals(self.host())
        && catalogs.poll(config).values().stream()
            .noneMatch(catalog -> catalog.founding().moment().equals(own.moment()));
  }

  @Override
  public void close() {
    server.close();
  }
}
