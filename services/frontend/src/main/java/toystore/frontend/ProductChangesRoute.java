package toystore.frontend;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.config.HttpSettings;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.RequestBody;
import toystore.node.http.RequestParameters;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.sale.SalePaths;

/**
 * Changes products ({@code POST /product-changes}), and lists all changes ({@code GET
 * /product-changes}). The catalog leader does both.
 */
final class ProductChangesRoute {
  private static final int MAX_LISTED = 1_000;

  private final LeaderClient catalog;
  private final HttpSettings settings;

  ProductChangesRoute(LeaderClient catalog, HttpSettings settings) {
    this.catalog = catalog;
    this.settings = settings;
  }

  void change(ServerRequest request, ServerResponse response) throws IOException {
    byte[] body = RequestBody.readJson(request, settings.maxBodyBytes());
    IdentifiedClient client = IdentifiedClient.current();
    ProductChanges changes =
        ProductChangesBody.parse(
            body, PurchaseRoute.orderId(request), client == null ? null : client.name());
    byte[] answer =
        call(
            changes.level() > FeatureLevel.NONE ? SalePaths.CHANGES : ApiPaths.PRODUCT_CHANGES,
            MessageCodec.toCbor(changes));
    ApiResponses.sendData(
        request, response, MessageCodec.fromCbor(answer, ProductChanges.Changed.class).products());
  }

  void list(ServerRequest request, ServerResponse response) throws IOException {
    String query =
        "?after="
            + RequestParameters.after(request)
            + "&limit="
            + RequestParameters.limit(request, MAX_LISTED)
            + (RequestParameters.wantsFullView(request) ? "&view=full" : "");
    byte[] page = call(ApiPaths.PRODUCT_CHANGES + query, null);
    response.header(HeaderNames.ETAG, ContentTag.of(page));
    ApiResponses.sendEncoded(request, response, page);
  }

  /**
   * Sends a request to the catalog leader, and returns the body of the answer.
   *
   * @throws ApiException with the error of the catalog
   */
  private byte[] call(String path, byte @Nullable [] body) throws IOException {
    return NodeErrors.bodyOf(catalog.call(path, body, Deadline.in(settings.requestDeadline())));
  }
}
