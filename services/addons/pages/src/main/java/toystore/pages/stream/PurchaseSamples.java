package toystore.pages.stream;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.protocol.api.Added;
import toystore.runtime.cluster.ClusterState;

/**
 * Keeps samples of the order and purchase counters from the last five minutes, so that the charts
 * of a newly opened web page do not begin empty. Not thread-safe.
 */
final class PurchaseSamples {
  private static final long INTERVAL_MS = Duration.ofMillis(1_500).toMillis();
  private static final long KEPT_MS = Duration.ofMinutes(5).toMillis();

  /**
   * The counters at one point in time. The differences between two samples give the rate and the
   * latency.
   *
   * @param timeMs the wall clock of the front end, in milliseconds since 1970
   * @param orders the number of orders in the store
   * @param purchases the number and total duration of this front end's successful purchases since
   *     its start, or null if it did not report them
   * @param checkouts the same totals for requests that create or confirm a checkout
   */
  record Sample(
      long timeMs,
      long orders,
      NodeDetails.@Nullable Purchases purchases,
      @Added NodeDetails.@Nullable Purchases checkouts) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Adds the counters of a state, unless the last sample is younger than 1.5 s. */
  void add(ClusterState state) {
    Sample last = samples.peekLast();
    // Use the absolute difference, because the wall clock can be set back.
    if (last != null && Math.abs(state.timeMs() - last.timeMs()) < INTERVAL_MS) {
      return;
    }
    long orders = -1;
    NodeDetails.Purchases purchases = null;
    for (ClusterState.Member node : state.nodes()) {
      NodeStatus status = node.status();
      if (status == null) {
        continue;
      }
      // Ignore the order count of a replica that is starting or lagging, because the replica has
      // only some of the orders. When it catches up, the jump in its count would look like a burst
      // of sales.
      long own = requireNonNullElse(status.orders(), -1L);
      if (node.state() == ClusterState.Condition.READY
          || (node.state() != ClusterState.Condition.STARTING
              && (last == null || own >= last.orders()))) {
        orders = Math.max(orders, own);
      }
      if (node.node().equals(state.observer())) {
        purchases = status.details().purchases();
      }
    }
    if (orders >= 0) {
      samples.addLast(new Sample(state.timeMs(), orders, purchases, state.checkouts()));
      samples.removeIf(sample -> Math.abs(state.timeMs() - sample.timeMs()) > KEPT_MS);
    }
  }

  /** Returns the samples of the last five minutes, oldest first. */
  List<Sample> latest() {
    return List.copyOf(samples);
  }
}
