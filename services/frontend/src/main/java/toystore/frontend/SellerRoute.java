package toystore.frontend;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Seller;
import toystore.settings.StoreConfig;

/**
 * Returns the store's currency and time zone, so that web pages and shops can format prices and
 * times.
 */
record SellerRoute(StoreConfig config) implements Handler {
  @Override
  public void handle(ServerRequest request, ServerResponse response) {
    RequestParameters.allowOnly(request);
    ApiResponses.sendData(
        request,
        response,
        new Seller(
            config.currency().isEmpty() ? null : config.currency(), config.zoneId().getId()));
  }
}
