package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import toystore.node.http.CheapRead;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.JournalReads;
import toystore.order.log.JournalReads.Found;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LevelUpgrade;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.message.FeatureLevel;

/** The endpoints at which an order replica lists cancellations. */
public record CancellationRoutes(OrderLog log, LevelUpgrade upgrade, JournalReads reads) {
  private static final String OF_ORDER = ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS;

  private record CancelledUnits(long orderNumber, long quantity) {}

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .get(ApiPaths.CANCELLED_UNITS, reads.handler(this::cancelledUnits))
        .get(OF_ORDER, reads.handler(this::cancellations))
        .get(CheckoutPaths.ALL + OF_ORDER, reads.handler(this::refunds));
  }

  private Found cancelledUnits(ServerRequest request) {
    CheckoutBook book = log.feature(CheckoutFeature.class).book();
    return new Found(
        RequestParameters.orderNumbers(request).stream()
            .map(order -> new CancelledUnits(order, book.cancelled(order)))
            .filter(units -> units.quantity() > 0)
            .toList(),
        null);
  }

  /** Programs from before amounts expect at least one unit in each cancellation. */
  private Found cancellations(ServerRequest request) {
    return page(
        request,
        records ->
            records
                .map(record -> ((OrderCancelled) record.entry()).cancellation())
                .filter(made -> made.quantity() > 0));
  }

  private Found refunds(ServerRequest request) throws InterruptedException {
    upgrade.require(FeatureLevel.TICKETS);
    FullOrders views = new FullOrders(log.journal());
    return page(request, records -> records.map(record -> views.refund(record, null)));
  }

  private Found page(ServerRequest request, Function<Stream<JournalRecord>, Stream<?>> view) {
    Journal.View journal = log.journal();
    long order = RequestParameters.orderNumber(request);
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE, FeedEvent.MAX_PAGE);
    if (order >= log.head().orders()) {
      throw ApiException.notFound("order not found", Long.toString(order), null);
    }
    UUID name = OrderCancelled.of(order);
    List<Long> numbers = journal.list(name, RequestParameters.after(request), limit + 1);
    if (numbers.isEmpty() && journal.list(name, -1, 1).isEmpty()) {
      log.lookup().requireKept(order);
    }
    CheapRead.check(request, () -> journal.bytesOfPage(numbers.stream()));
    List<JournalRecord> page =
        numbers.stream()
            .limit(limit)
            .map(number -> requireNonNull(journal.record(number)))
            .toList();
    return new Found(
        view.apply(page.stream()).toList(),
        page.size() < numbers.size() ? Long.toString(page.getLast().number()) : null);
  }
}
