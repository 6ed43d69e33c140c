package toystore.frontend;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.client.cluster.ClusterReader;
import toystore.client.cluster.ClusterState;
import toystore.client.cluster.StatusClient;
import toystore.client.http.SilentNodePolicy;
import toystore.config.StoreConfig;
import toystore.frontend.stream.StreamSources;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.NodeCaller;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Product;
import toystore.protocol.api.Restore;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.ProductPageRequest;
import toystore.protocol.message.ProductReadRequest;

/** Reads what the streams and {@code GET /cluster} show from the other nodes. */
final class StoreReader implements StreamSources {
  /** How long each node may take to report its status. A page shows a failure within 2 s. */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(800);

  /** Callers that ask for the status of all nodes within this time can get the same answer. */
  private static final Duration SHARED_STATUS = Duration.ofMillis(100);

  private final OrderReader orders;
  private final RestoreReader restores;
  private final LeaderClient catalog;
  private final Duration timeout;
  private final SharedRead<ClusterState> cluster;

  /**
   * Creates a reader.
   *
   * @param self the name of this front end
   * @param settings returns the present settings, whose nodes can change
   */
  StoreReader(
      String self,
      Supplier<StoreConfig> settings,
      NodeCaller caller,
      OrderReader orders,
      LeaderClient catalog) {
    this.orders = orders;
    this.restores = new RestoreReader(orders);
    this.catalog = catalog;
    StoreConfig config = settings.get();
    this.timeout = config.http().requestDeadline();
    ClusterReader nodes =
        new ClusterReader(
            settings,
            new StatusClient(
                config,
                (node, limit) ->
                    caller.send(
                        config.url(node) + ApiPaths.STATUS, null, limit, SilentNodePolicy.NONE)));
    this.cluster =
        new SharedRead<>("ask-all-nodes", SHARED_STATUS, () -> nodes.read(self, STATUS_TIMEOUT));
  }

  @Override
  public byte[] read(String path) throws Exception {
    return NodeErrors.bodyOf(orders.get(path));
  }

  @Override
  public List<Restore> restores() throws IOException, InterruptedException {
    return restores.all();
  }

  @Override
  public List<Product.Versioned> products(@Nullable String after, int limit) throws IOException {
    NodeReply reply =
        catalog.call(
            ApiPaths.PRODUCT_PAGES,
            MessageCodec.toCbor(new ProductPageRequest(after, limit)),
            Deadline.in(timeout));
    if (!reply.ok()) {
      throw new IOException("the catalog answered " + reply.status());
    }
    List<Product.Versioned> products = new ArrayList<>();
    for (ProductReadRequest.Answer answer :
        MessageCodec.fromCbor(reply.body(), ProductReadRequest.Answers.class).answers()) {
      if (answer.product() != null) {
        products.add(answer.product());
      }
    }
    return products;
  }

  @Override
  public ClusterState cluster() throws Exception {
    return cluster.get();
  }
}
