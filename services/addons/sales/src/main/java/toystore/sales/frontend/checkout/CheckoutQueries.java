package toystore.sales.frontend.checkout;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.stream.Stream;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.SalesCalls;

/** Reads checkouts and cancellations from any order replica. */
public record CheckoutQueries(JournalQueries journal) {
  public void checkout(ServerRequest request, ServerResponse response) throws Exception {
    journal.relay(
        request,
        response,
        SalesCalls.CHECKOUT.with(new SalesCalls.CheckoutId(CheckoutRoutes.checkout(request))));
  }

  public void checkouts(ServerRequest request, ServerResponse response) throws Exception {
    String[] parameters = {"customer", "reference", "state", "view", "after", "limit"};
    RequestParameters.allowOnly(request, parameters);
    String state = RequestParameters.text(request, "state");
    if (state != null
        && Stream.of(Checkout.State.values()).noneMatch(known -> known.toString().equals(state))) {
      throw ApiException.badRequest(
          "state must be waiting, reserved, confirmed, released or expired");
    }
    String customer = RequestParameters.text(request, "customer");
    String reference = RequestParameters.text(request, "reference");
    if (customer == null
        && reference == null
        && !"reserved".equals(state)
        && !"waiting".equals(state)) {
      throw ApiException.badRequest(
          "a list of checkouts needs customer, reference, state=reserved or state=waiting; "
              + ApiPaths.EVENTS
              + " has all checkouts");
    }
    JournalQueries.checkView(request);
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE);
    journal.relayPage(
        request,
        response,
        after ->
            SalesCalls.CHECKOUTS.with(
                new SalesCalls.CheckoutSearch(customer, reference, state, after, limit)),
        ApiPaths.CHECKOUTS,
        parameters);
  }

  /**
   * Answers with the number of cancelled units of each given order. Buyers may read these numbers
   * because, unlike the cancellations themselves, they do not reveal why an order was cancelled.
   */
  public void cancelledUnits(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "orders");
    var orders = new SalesCalls.OrderNumbers(RequestParameters.orderNumbers(request));
    journal.relay(request, response, SalesCalls.CANCELLED_UNITS.with(orders), "orders");
  }

  public void cancellations(ServerRequest request, ServerResponse response) throws Exception {
    var _ = RequestParameters.after(request);
    JournalQueries.checkView(request);
    long order = RequestParameters.orderNumber(request);
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE, FeedEvent.MAX_PAGE);
    journal.relayPage(
        request,
        response,
        after ->
            SalesCalls.CANCELLATIONS.with(
                new SalesCalls.CancellationsOfOrder(
                    order, after == null ? -1 : Long.parseLong(after), limit)),
        ApiPaths.ORDERS + "/" + order + ApiPaths.CANCELLATIONS,
        "after",
        "limit",
        "view");
  }
}
