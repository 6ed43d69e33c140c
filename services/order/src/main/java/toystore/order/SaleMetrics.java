package toystore.order;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import toystore.node.metrics.Meters;
import toystore.order.log.OrderLog;
import toystore.protocol.sale.SaleRecord;

/** The metrics of checkouts on an order replica. */
final class SaleMetrics {
  private SaleMetrics() {}

  static void bind(MeterRegistry metrics, OrderLog log, SaleMaintenance maintenance) {
    Meters.gauge(
        metrics,
        "toystore.reservations.open",
        "Checkouts that are reserved.",
        log.journal()::openCount);
    Meters.gauge(
        metrics,
        "toystore.expiry.late.seconds",
        "Time since the oldest deadline whose units are not back, on the order leader.",
        maintenance::lateSeconds);
    Map<SaleRecord.Kind, Counter> ends =
        Map.of(
            SaleRecord.Kind.CONFIRMED, ended(metrics, "confirmed"),
            SaleRecord.Kind.RETAKEN, ended(metrics, "confirmed_late"),
            SaleRecord.Kind.RELEASED, ended(metrics, "released"),
            SaleRecord.Kind.EXPIRED, ended(metrics, "expired"));
    Counter placed = OrderPlacement.placed(metrics);
    log.onOwnRecord(
        record -> {
          placed.increment((double) (record.ordersAfter() - record.orders()));
          Counter counter = ends.get(record.kind());
          if (counter != null) {
            counter.increment();
          }
        });
  }

  private static Counter ended(MeterRegistry metrics, String kind) {
    return Meters.counter(
        metrics,
        "toystore.checkouts.ended",
        "Checkouts that this replica has ended as leader.",
        "kind",
        kind);
  }
}
