package toystore.pages.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.OrderView;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.protocol.api.Restore;
import toystore.runtime.cluster.ClusterState;

/**
 * The data of all streams, read from other nodes. The methods throw an {@link ApiException} with
 * status 503 if no node can answer in time.
 */
public interface StreamSources {
  /** Reads orders from a replica, as {@link OrderView} asks for them. */
  byte[] read(CallRequest<?, ? extends Encoded<?>> orders) throws Exception;

  /** The restores of the store, oldest first. */
  List<Restore> restores() throws Exception;

  /**
   * Reads the published states of a page of products.
   *
   * @param after the name of the last product before the page, or null for the first page
   */
  List<ShortProduct.Versioned> products(@Nullable String after, int limit) throws Exception;

  /** Asks all nodes for their status. */
  ClusterState cluster() throws Exception;

  /** Like {@link #cluster}, but does not wait for a node that is late. */
  default ClusterState glanceAtCluster() throws Exception {
    return cluster();
  }

  /** Whether a monitoring system reads metrics that follow {@link #glanceAtCluster}. */
  default boolean isMonitored() {
    return false;
  }
}
