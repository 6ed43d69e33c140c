package toystore.pages;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.leader.OrderReader;
import toystore.frontend.leader.RestoreReader;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.ProductPageRequest;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.pages.stream.StreamSources;
import toystore.protocol.api.Restore;
import toystore.runtime.cluster.ClusterReader;
import toystore.runtime.cluster.ClusterState;

/** Reads the data for the event streams and for {@code GET /cluster} from the other nodes. */
record StoreReader(
    ClusterReader nodes,
    OrderReader orders,
    RestoreReader restoreReader,
    LeaderClient catalog,
    SalesAddOn.Sales checkouts,
    Duration timeout,
    AtomicReference<Deadline> monitoredUntil)
    implements StreamSources {
  /**
   * How long the store is considered monitored after a scrape of the metrics. This is longer than
   * the usual scrape intervals of Prometheus.
   */
  private static final Duration MONITORED_FOR = Duration.ofMinutes(2);

  StoreReader(
      ClusterReader nodes,
      OrderReader orders,
      RestoreReader restoreReader,
      LeaderClient catalog,
      SalesAddOn.Sales checkouts,
      Duration timeout) {
    this(
        nodes,
        orders,
        restoreReader,
        catalog,
        checkouts,
        timeout,
        new AtomicReference<>(Deadline.in(Duration.ZERO)));
  }

  /**
   * Returns the value of the gauge {@code toystore.can.buy}: 1 if people could buy when the state
   * of the cluster was last read, 0 if not, and NaN before the first read. Also records that the
   * metrics have been scraped.
   */
  double canBuy() {
    monitoredUntil.set(Deadline.in(MONITORED_FOR));
    ClusterState state = nodes.latest();
    return state == null ? Double.NaN : Boolean.TRUE.equals(state.verdict().canBuy()) ? 1 : 0;
  }

  @Override
  public boolean isMonitored() {
    return !Objects.requireNonNull(monitoredUntil.get()).passed();
  }

  @Override
  public byte[] read(CallRequest<?, ? extends Encoded<?>> request) throws Exception {
    return orders.read(request).bytes();
  }

  @Override
  public List<Restore> restores() throws IOException, InterruptedException {
    return restoreReader.all();
  }

  @Override
  public List<ShortProduct.Versioned> products(@Nullable String after, int limit)
      throws IOException {
    var page = CatalogCalls.PRODUCT_VERSIONS.with(new ProductPageRequest(after, limit));
    List<ShortProduct.Versioned> products = new ArrayList<>();
    for (ProductReadRequest.Answer answer : catalog.ask(page, Deadline.in(timeout)).answers()) {
      if (answer.product() != null) {
        products.add(answer.product());
      }
    }
    return products;
  }

  @Override
  public ClusterState cluster() throws Exception {
    return nodes.read().withCheckouts(checkouts.successful());
  }

  @Override
  public ClusterState glanceAtCluster() throws Exception {
    return nodes.glance().withCheckouts(checkouts.successful());
  }
}
