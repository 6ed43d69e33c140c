package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Asks the order leader whether the store has stopped its sales, and tells it of a loss. */
public record SalesStop(StoreConfig config, NodeClient client, Duration timeout) {
  public WentBack.State state() throws IOException, InterruptedException {
    ApiHttpClient.Response answer = client.get(leader(), WentBack.PATH, timeout);
    // A leader of the last release lacks the route.
    return answer.status() == 404
        ? new WentBack.State("", false)
        : Json.fromJson(body(answer), WentBack.State.class);
  }

  List<Restore> restores() throws IOException, InterruptedException {
    return List.of(
        Json.fromJson(body(client.get(leader(), ApiPaths.RESTORES, timeout)), Restore[].class));
  }

  /** Lets the store sell again. From this order number on, a write needs its proof. */
  public void accept(long firstOrder) throws IOException, InterruptedException {
    report(new WentBack.Report("", new WentBack(firstOrder, true)));
  }

  void report(WentBack.Report report) throws IOException, InterruptedException {
    var _ = body(client.post(leader(), WentBack.PATH, Json.toJson(report), timeout));
  }

  private Node leader() throws IOException, InterruptedException {
    MomentReader store = new MomentReader(config, client, timeout);
    var _ = store.head();
    return store.orderReplicas().getFirst();
  }

  private static byte[] body(ApiHttpClient.Response answer) throws IOException {
    if (!answer.ok()) {
      throw new IOException(
          answer.status() == 404 ? "this needs all replicas upgraded" : answer.errorMessage());
    }
    return answer.body();
  }
}
