package toystore.sales.order.scan;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import toystore.internal.message.Found;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.protocol.api.Order;
import toystore.replica.Replica;
import toystore.sales.message.SalesCalls;
import toystore.sales.message.SalesCalls.Minute;
import toystore.sales.message.SalesCalls.Minutes;

/**
 * The endpoints of an order replica for the orders of a product or pool, and for sales by minute.
 */
public final class ScanRoutes {

  private static final int BYTES_PER_ORDER = 100;
  private static final long MINUTE_MS = 60_000;

  private final OrderLog log;
  private final LongToIntFunction cancelledUnits;
  private final JournalReads reads;

  public ScanRoutes(Replica<OrderLog> replica, LongToIntFunction cancelledUnits, Duration timeout) {
    this.cancelledUnits = cancelledUnits;
    this.log = replica.state();
    // The scans get their own JournalReads, and so their own concurrency limit. A buyer's read of a
    // checkout therefore never waits for a scan.
    this.reads = new JournalReads(replica, timeout);
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(SalesCalls.SEARCH_ORDERS, reads.handler((step, call) -> orders(step, call, false)))
        .serve(
            SalesCalls.SEARCH_OWED_ORDERS, reads.handler((step, call) -> orders(step, call, true)))
        .serve(SalesCalls.MINUTES, reads.handler(this::minutes));
  }

  private void requireCheap(CallContext call, long after) {
    long end = log.head().orders();
    call.requireCheap(
        () -> BYTES_PER_ORDER * Math.clamp(end - after - 1, 0, SalesCalls.MAX_SEARCHED));
  }

  private Found<List<Order>> orders(
      SalesCalls.SearchStep step, CallContext call, boolean onlyOwed) {
    requireCheap(call, step.after());
    return new OrderSearch(log, step.product(), step.pool(), onlyOwed)
        .page(step.after(), step.limit(), cancelledUnits);
  }

  private Found<Minutes> minutes(SalesCalls.MinutesFrom from, CallContext call) {
    Long sinceMs = from.sinceMs();
    long after =
        sinceMs == null
            ? from.after()
            : OrderScan.lastBefore(log.lookup(), log.archived(), log.head().orders(), sinceMs);
    Map<Long, Minute> minutes = new TreeMap<>();
    requireCheap(call, after);
    OrderScan scan = new OrderScan(log.lookup(), after, log.head().orders());
    scan.run(
        first -> first,
        order -> {
          long start = order.placedAtMs() / MINUTE_MS * MINUTE_MS;
          Minute before = minutes.get(start);
          if (before == null) {
            before = new Minute(Instant.ofEpochMilli(start).toString(), 0, BigDecimal.ZERO);
          }
          BigDecimal paid = BigDecimal.valueOf(order.unitPriceCents() * order.quantity(), 2);
          minutes.put(start, before.plus(order.quantity(), paid));
          return minutes.size() < SalesCalls.MAX_SEARCHED;
        });
    return new Found<>(
        new Minutes(List.copyOf(minutes.values()), scan.last(), scan.hasMore()), null);
  }
}
