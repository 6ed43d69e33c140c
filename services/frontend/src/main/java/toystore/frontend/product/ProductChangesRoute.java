package toystore.frontend.product;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.config.HttpSettings;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.leader.NodeErrors;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestBody;
import toystore.node.http.RequestParameters;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.sale.SalePaths;

/**
 * Changes products ({@code POST /product-changes}), and lists all changes ({@code GET
 * /product-changes}). The catalog leader does both.
 */
public record ProductChangesRoute(LeaderClient catalog, HttpSettings settings) {
  private static final int MAX_LISTED = 1_000;

  public void change(ServerRequest request, ServerResponse response) throws IOException {
    byte[] body = RequestBody.readJson(request, settings.maxBodyBytes());
    IdentifiedClient client = IdentifiedClient.current();
    ProductChanges changes =
        ProductChangesBody.parse(
            body, IdempotencyKey.id(request), client == null ? null : client.name());
    String path =
        changes.level() > FeatureLevel.NONE ? SalePaths.CHANGES : ApiPaths.PRODUCT_CHANGES;
    byte[] answer = NodeErrors.bodyOfMessage(call(path, MessageCodec.toCbor(changes)));
    ApiResponses.sendData(
        request, response, MessageCodec.fromCbor(answer, ProductChanges.Changed.class).products());
  }

  public void list(ServerRequest request, ServerResponse response) throws IOException {
    String path =
        ApiPaths.PRODUCT_CHANGES
            + "?after="
            + RequestParameters.after(request)
            + "&limit="
            + RequestParameters.limit(request, MAX_LISTED)
            + (RequestParameters.wantsFullView(request) ? "&view=full" : "");
    ApiResponses.sendTagged(request, response, NodeErrors.bodyOfGet(path, call(path, null)));
  }

  private NodeReply call(String path, byte @Nullable [] body) {
    return catalog.call(path, body, Deadline.in(settings.requestDeadline()));
  }
}
