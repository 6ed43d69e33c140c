package toystore.frontend;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.codec.Json;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.OrderHistory;

/** Answers which replica placed an order, and where the order is in the Raft log. */
final class OrderOriginRoute implements Handler {
  private final LeaderClient orders;
  private final Duration timeout;

  OrderOriginRoute(LeaderClient orders, Duration timeout) {
    this.orders = orders;
    this.timeout = timeout;
  }

  /**
   * The origin of an order.
   *
   * @param term the Raft term of the entry that placed the order, or null if unknown
   * @param leader the replica that led in this term, or null if unknown
   */
  private record Origin(long number, long logIndex, @Nullable Long term, @Nullable String leader) {}

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    long number = RequestParameters.orderNumber(request);
    // LeaderClient sends purchases to the node that answered last, so only the leader may answer.
    NodeReply reply = orders.call(ApiPaths.ORIGINS + "/" + number, null, Deadline.in(timeout));
    OrderReader.requireOk(reply);
    OrderHistory history = Json.mapper().readValue(reply.body(), OrderHistory.class);
    LoggedOrder order = history.order();
    if (order == null) {
      throw ApiException.notFound("order not found", Long.toString(number), null);
    }
    ApiResponses.sendData(
        request, response, new Origin(number, order.logIndex(), history.term(), history.leader()));
  }
}
