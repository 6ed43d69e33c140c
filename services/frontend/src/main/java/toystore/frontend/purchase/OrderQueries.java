package toystore.frontend.purchase;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.OrderView;
import toystore.frontend.http.PathPrefix;
import toystore.frontend.leader.OrderReader;
import toystore.frontend.leader.RestoreReader;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.OrderHistory;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.Restore;

/**
 * Answers the queries for orders. Also answers the queries for the store's restores, because a
 * restore can lose orders.
 */
public record OrderQueries(
    OrderReader orders, RestoreReader restoreReader, LeaderClient leader, Duration timeout) {
  /** The maximum number of orders in a page, which bounds the heap that one response occupies. */
  private static final int MAX_ORDERS = 1_000;

  /**
   * The response header that warns a client that a restore may have lost orders that the client has
   * already read. Its value is a structured-field dictionary (RFC 9651 §3.2) with the first lost
   * order number and the time of the restore. If several restores concern the client, the header is
   * repeated, and a parser of such dictionaries keeps the values of the last restore.
   */
  private static final HeaderName RESTORED = HeaderNames.create("Restored");

  /**
   * The Raft entry that placed an order, and the leader that added this entry.
   *
   * @param term the Raft term of the entry that placed the order, or null if unknown
   * @param leader the replica that led in this term, or null if unknown
   */
  private record Origin(long number, long logIndex, @Nullable Long term, @Nullable String leader) {}

  public void order(ServerRequest request, ServerResponse response) throws Exception {
    long number = RequestParameters.orderNumber(request);
    ApiResponses.sendTagged(request, response, read(OrderView.of(request).order(number)));
  }

  public void orders(ServerRequest request, ServerResponse response) throws Exception {
    if (request.query().contains("customer") || request.query().contains("reference")) {
      throw ApiException.badRequest(
          "orders cannot be searched; GET " + ApiPaths.CHECKOUTS + " takes customer and reference");
    }
    int newest = RequestParameters.newest(request, MAX_ORDERS);
    if (newest > 0) {
      ApiResponses.sendTagged(request, response, read(OrderView.of(request).newest(newest, true)));
      return;
    }
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, MAX_ORDERS);
    Linked page =
        orders.readForClient(
            OrderView.of(request).page(after < 0 ? null : after, limit, true),
            json -> new Linked(json.bytes(), nextPage(json.bytes(), limit)));
    for (Restore restore : after < 0 ? List.<Restore>of() : restoreReader.all()) {
      if (restore.concerns(after)) {
        response
            .headers()
            .add(RESTORED, "first_order=" + restore.firstOrder() + ", time_ms=" + restore.timeMs());
      }
    }
    String next = page.next();
    if (next != null) {
      PathPrefix.linkToNext(
          request, response, next + (RequestParameters.wantsFullView(request) ? "&view=full" : ""));
    }
    ApiResponses.sendTagged(request, response, page.json());
  }

  /** Answers which replica placed an order, and where the order is in the Raft log. */
  public void origin(ServerRequest request, ServerResponse response) throws IOException {
    long number = RequestParameters.orderNumber(request);
    OrderHistory history =
        leader.askForClient(
            OrderCalls.ORIGIN.with(new OrderCalls.OrderNumber(number)), Deadline.in(timeout));
    LoggedOrder order = history.order();
    if (order == null) {
      throw ApiException.notFound("order not found", Long.toString(number), null);
    }
    ApiResponses.sendData(
        request, response, new Origin(number, order.logIndex(), history.term(), history.leader()));
  }

  public void restores(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    ApiResponses.sendData(request, response, restoreReader.all());
  }

  public void lostPeriods(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    ApiResponses.sendData(request, response, restoreReader.lostPeriods());
  }

  /** Returns the path of the page after a full page of orders, or null if the page is not full. */
  static @Nullable String nextPage(byte[] page, int limit) throws IOException {
    List<Numbered> listed = Json.lenient(page, Page.class).data();
    return listed.size() < limit
        ? null
        : ApiPaths.ORDERS + "?after=" + listed.getLast().number() + "&limit=" + limit;
  }

  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Linked(byte[] json, @Nullable String next) {}

  private record Page(List<Numbered> data) {}

  private record Numbered(long number) {}

  private byte[] read(CallRequest<?, ? extends Encoded<?>> read) throws Exception {
    return orders.readForClient(read, Encoded::bytes);
  }
}
