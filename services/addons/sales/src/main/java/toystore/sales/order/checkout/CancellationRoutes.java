package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.UUID;
import toystore.internal.http.ApiException;
import toystore.internal.message.Found;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.protocol.api.Refund;
import toystore.sales.message.SalesCalls;
import toystore.sales.message.SalesCalls.CancelledUnits;

/** The endpoints at which an order replica lists cancellations. */
public record CancellationRoutes(OrderLog log, JournalReads reads) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(
            SalesCalls.CANCELLED_UNITS,
            reads.handler((numbers, _) -> cancelledUnits(numbers.orders())))
        .serve(SalesCalls.CANCELLATIONS, reads.handler(this::cancellations));
  }

  private Found<List<CancelledUnits>> cancelledUnits(List<Long> orders) {
    CheckoutBook book = log.feature(CheckoutFeature.class).book();
    return new Found<>(
        orders.stream()
            .map(order -> new CancelledUnits(order, book.cancelled(order)))
            .filter(units -> units.quantity() > 0)
            .toList(),
        null);
  }

  private Found<List<Refund>> cancellations(
      SalesCalls.CancellationsOfOrder query, CallContext call) {
    Journal.View journal = log.journal();
    long order = query.number();
    int limit = query.limit();
    if (order >= log.head().orders()) {
      throw ApiException.notFound("order not found", Long.toString(order), null);
    }
    UUID name = OrderCancelled.indexId(order);
    List<Long> numbers = journal.list(name, query.after(), limit + 1);
    if (numbers.isEmpty() && journal.list(name, -1, 1).isEmpty()) {
      log.lookup().requireKept(order);
    }
    call.requireCheap(() -> journal.bytesOfPage(numbers.stream()));
    List<JournalRecord> page =
        numbers.stream()
            .limit(limit)
            .map(number -> requireNonNull(journal.record(number)))
            .toList();
    FullOrders views = new FullOrders(journal);
    return new Found<>(
        page.stream().map(record -> views.refund(record, null)).toList(),
        page.size() < numbers.size() ? Long.toString(page.getLast().number()) : null);
  }
}
