package toystore.toyctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.ShortOrder;
import toystore.internal.http.ShortProduct;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;

/** A fake front end that keeps its data in a map and fails on demand. */
public final class FakeStore implements FakeServer.Handler {
  public final Map<String, Long> stock = new LinkedHashMap<>();
  public final List<ShortOrder> orders = new ArrayList<>();
  public final List<String> keys = new ArrayList<>();
  private final Map<String, Long> numbers = new HashMap<>();

  /** How many of the next purchases the store records but answers with status 503. */
  public int undecided;

  /** The error in these answers. */
  public ApiProblem whyUndecided = new ApiProblem(503, "the outcome is unknown");

  /** Whether every order is shown with a quantity that is too large by one. */
  public boolean showsWrongQuantity;

  /** The number of purchase requests so far, repetitions included. */
  public synchronized int purchaseRequests() {
    return keys.size();
  }

  @Override
  public synchronized Reply handle(Request request) throws IOException {
    String path = request.path();
    if (path.equals("/seller")) {
      return Reply.data(new Seller(null, "UTC"));
    }
    if (path.equals(ApiPaths.POOLS)) {
      return Reply.data(List.of());
    }
    if (path.equals(ApiPaths.PRODUCTS) && request.query().contains("view=full")) {
      return Reply.data(
          stock.keySet().stream()
              .map(this::product)
              .map(p ->
                  new Product(
                      p.name(),
                      p.price(),
                      p.quantity(),
                      0,
                      0,
                      RestockPolicy.AUTO,
                      0,
                      17,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null))
              .toList());
    }
    if (path.equals(ApiPaths.PRODUCTS)) {
      return Reply.data(stock.keySet().stream().map(this::product).toList());
    }
    if (path.startsWith(ApiPaths.PRODUCTS + "/")) {
      String name = URLDecoder.decode(path.substring(ApiPaths.PRODUCTS.length() + 1), UTF_8);
      return stock.containsKey(name)
          ? new Reply(200, Map.of("data", product(name)), Map.of("ETag", "\"17\""))
          : Reply.problem(404, "product not found");
    }
    if (path.equals(ApiPaths.RESTORES) || path.endsWith(ApiPaths.CANCELLATIONS)) {
      return Reply.data(List.of());
    }
    if (path.equals(ApiPaths.PRODUCT_CHANGES)) {
      return Reply.problem(404, "product not found");
    }
    if (request.method().equals("POST")) {
      return buy(request);
    }
    if (path.startsWith(ApiPaths.ORDERS + "/")) {
      int number = Integer.parseInt(path.substring(ApiPaths.ORDERS.length() + 1));
      return number < orders.size()
          ? Reply.data(shown(orders.get(number), request))
          : Reply.problem(404, "order not found");
    }
    long after = request.parameter("after", -1);
    long limit = request.parameter("limit", 100);
    return Reply.data(
        orders.stream()
            .filter(o -> o.number() > after)
            .limit(limit)
            .map(o -> inView(o, request))
            .toList());
  }

  private Object shown(ShortOrder order, Request request) {
    int quantity = order.quantity() + (showsWrongQuantity ? 1 : 0);
    return inView(new ShortOrder(order.number(), order.name(), quantity), request);
  }

  private static Object inView(ShortOrder order, Request request) {
    String time = "2027-01-08T10:00:00Z";
    return request.query().contains("view=full")
        ? new Order(
            order.number(),
            order.name(),
            order.quantity(),
            new Price(1_599),
            time,
            null,
            null,
            null,
            0,
            null,
            null,
            null,
            null)
        : order;
  }

  private ShortProduct product(String name) {
    return new ShortProduct(name, Price.of(new BigDecimal("15.99")), stock.getOrDefault(name, 0L));
  }

  private Reply buy(Request request) throws IOException {
    String key = request.headers().getOrDefault(ApiPaths.IDEMPOTENCY_KEY, "");
    keys.add(key);
    JsonNode body = Json.mapper().readTree(request.text());
    String name = body.get("name").asString();
    int quantity = body.get("quantity").asInt();
    boolean replayed = numbers.containsKey(key);
    if (!stock.containsKey(name)) {
      return Reply.problem(404, "product not found");
    }
    if (!replayed) {
      long left = stock.getOrDefault(name, 0L);
      if (left < quantity) {
        return Reply.problem(409, "not enough in stock: " + left + " left");
      }
      stock.put(name, left - quantity);
      numbers.put(key, (long) orders.size());
      orders.add(new ShortOrder(orders.size(), name, quantity));
    }
    if (undecided > 0) {
      undecided--;
      return new Reply(503, new ApiProblem.Body(whyUndecided), Map.of());
    }
    return new Reply(
        200,
        Map.of("data", Map.of("order_number", numbers.getOrDefault(key, -1L))),
        Map.of(ApiPaths.REPLAYED, Boolean.toString(replayed), ApiPaths.PRODUCT_VERSION, "18"));
  }
}
