package toystore.frontend;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.node.metrics.Meters;
import toystore.node.overload.Entrance;

/**
 * Reports whether a front end is busy, for its status and its metrics. A front end is busy if it is
 * ready and many new purchases and checkouts are in progress or waiting. Requests that pile up
 * because no leader answers do not make it busy.
 *
 * @param entrance limits the number of new purchases and checkouts in progress, and queues the rest
 * @param ready returns whether the catalog leader and the order leader answer
 */
record BusyState(Entrance entrance, BooleanSupplier ready) {
  boolean isBusy() {
    return ready.getAsBoolean() && entrance.isBusy();
  }

  /**
   * Returns the {@code busy} section of the node's status, or null if the front end is not busy.
   */
  NodeDetails.@Nullable Busy describe() {
    return isBusy() ? new NodeDetails.Busy(entrance.waiting()) : null;
  }

  void registerMetrics(MeterRegistry metrics) {
    Meters.gauge(
        metrics,
        "toystore.busy",
        "1 if this front end is ready and has many sales at once, otherwise 0.",
        () -> isBusy() ? 1 : 0);
    Meters.gauge(
        metrics,
        "toystore.entrance.waiting",
        "New purchases and checkouts that wait to begin.",
        entrance::waiting);
    Meters.counterOf(
        metrics,
        "toystore.entrance.refusals",
        "New purchases and checkouts that got status 503 because too many waited.",
        entrance,
        Entrance::refusals);
  }
}
