package toystore.frontend.product;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.leader.KeyOrder;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiException;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestBody;
import toystore.node.http.RequestParameters;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.Cost;
import toystore.node.overload.LongBodies;
import toystore.node.rpc.Arrivals;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.settings.HttpSettings;

/**
 * Changes products ({@code POST /product-changes}), and lists all changes ({@code GET
 * /product-changes}). The catalog leader does both.
 */
public final class ProductChangesRoute {
  private static final int MAX_LISTED = 1_000;

  /**
   * The cost of executing a request's changes, as a multiple of the cost of parsing its body.
   * {@link LongBodies} uses it to decide which requests are costly and must wait. The cost is high
   * because the changes go through the catalog's Raft log, and purchases wait in the meantime.
   */
  private static final int CHANGE_WEIGHT = 8;

  /**
   * The largest encoded size of a request that changes sale setups. Up to this size, the changes
   * and the catalog's answer each fit into one message between nodes. A request can be larger only
   * if the setting {@code http.max-body-bytes} has been raised.
   */
  private static final int MAX_POOL_EDIT_BYTES = 512 << 10;

  private final LeaderClient catalog;
  private final HttpSettings settings;
  private final LongBodies edits;
  private final KeyOrder keyOrder = new KeyOrder();
  private final Bulkhead lists = new Bulkhead("lists of changes");

  public ProductChangesRoute(LeaderClient catalog, HttpSettings settings) {
    this.catalog = catalog;
    this.settings = settings;
    this.edits = new LongBodies(settings.requestDeadline());
  }

  public void change(ServerRequest request, ServerResponse response) throws Exception {
    byte[] body = receive(request);
    Deadline deadline = Deadline.in(settings.requestDeadline());
    ApiResponses.sendLargeData(
        request,
        response,
        edits.runLimited(body, CHANGE_WEIGHT, () -> change(request, body, deadline)));
  }

  private byte[] receive(ServerRequest request) {
    try {
      return RequestBody.readJson(request, settings.maxBodyBytes());
    } catch (ApiException e) {
      if (e.status() != 413) {
        throw e;
      }
      throw new ApiException(
          413, e.getMessage() + "; send fewer changes at a time, or raise http.max-body-bytes", e);
    }
  }

  private Object change(ServerRequest request, byte[] body, Deadline deadline)
      throws IOException, InterruptedException {
    UUID id = IdempotencyKey.id(request);
    Runnable endTurn = keyOrder.awaitTurn(id, deadline);
    try {
      return Arrivals.of(List.of(new DeadlineItem<>(id, deadline)), key -> key)
          .sendWith(() -> send(request, id, body, deadline));
    } finally {
      endTurn.run();
    }
  }

  private Object send(ServerRequest request, UUID id, byte[] body, Deadline deadline)
      throws IOException {
    IdentifiedClient client = IdentifiedClient.current();
    ProductChanges changes =
        ProductChangesBody.parse(body, id, client == null ? null : client.name());

    if (changes.needKey()) {
      IdempotencyKey.require(request);
    }
    if (changes.haveSetups() && MessageCodec.toCbor(changes).length > MAX_POOL_EDIT_BYTES) {
      throw new ApiException(
          413, "these changes are too large for one request; send fewer of them at a time");
    }
    return catalog.askForClient(CatalogCalls.EDIT.with(changes), deadline).products();
  }

  public void list(ServerRequest request, ServerResponse response) throws Exception {
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, MAX_LISTED);
    var read = CatalogCalls.PRODUCT_CHANGES.with(new CatalogCalls.ChangesAfter(after, limit));
    Deadline deadline = Deadline.in(settings.requestDeadline());
    Encoded<?> page =
        lists.run(
            new Cost(read.value(), limit * ByteBudget.FIXED),
            deadline,
            () -> catalog.askForClient(read, deadline));
    ApiResponses.sendTagged(request, response, page.bytes());
  }
}
