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
  /**
   * Sends a read of orders, as built by {@link OrderView}, to a replica, and returns the JSON of
   * the answer.
   */
  byte[] read(CallRequest<?, ? extends Encoded<?>> orders) throws Exception;

  /** Returns the restores of the store, oldest first. */
  List<Restore> restores() throws Exception;

  /**
   * Reads the current states of a page of products.
   *
   * @param after the name of the last product before the page, or null for the first page
   */
  List<ShortProduct.Versioned> products(@Nullable String after, int limit) throws Exception;

  /** Asks all nodes for their status. */
  ClusterState cluster() throws Exception;

  /** Like {@link #cluster}, but does not wait for a node that is slow to answer. */
  default ClusterState glanceAtCluster() throws Exception {
    return cluster();
  }

  /**
   * Returns whether a monitoring system has recently scraped the metrics. Some metrics are updated
   * by {@link #glanceAtCluster}, which must then be called more often.
   */
  default boolean isMonitored() {
    return false;
  }
}
