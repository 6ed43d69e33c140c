package toystore.toyctl.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.ApiJson;
import toystore.client.internal.PurchaseOutcome;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ShortOrder;
import toystore.internal.http.ShortProduct;
import toystore.internal.time.Deadline;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Order;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Purchase;
import toystore.protocol.api.Restore;

/**
 * Reads the short views, buys, and changes products. It returns the result of each request as a
 * value, because the load generator and the checkers must see each attempt.
 *
 * <p>{@link #readWithFailover}, {@link #sendUntilAnswered} and {@link #buyUntilDecided} repeat a
 * request as {@link Transport} does. All other methods send each request only once. Thread-safe.
 */
public final class StoreClient {
  private final ApiHttpClient http;
  private final Transport transport;

  /**
   * Creates a client.
   *
   * @param frontEnds the addresses of the front ends, {@code http://host:port}
   * @param preferred the index of the front end to use first
   */
  public StoreClient(ApiHttpClient http, List<String> frontEnds, int preferred) {
    this.http = http;
    this.transport = new Transport(http, frontEnds, preferred);
  }

  public List<String> frontEnds() {
    return transport.frontEnds();
  }

  /** Selects the preferred front end for the next request. */
  public void returnToPreferred() {
    transport.returnToPreferred();
  }

  /**
   * The public client, on the connections and at the front end of this one. Nobody closes it.
   *
   * @param waitForStart whether to retry if no front end accepts a connection, and to repeat reads
   *     that get status 503
   */
  public ToyStore store(Duration timeLimit, boolean waitForStart) {
    return new ToyStore(transport, timeLimit, waitForStart);
  }

  /** The body of a request that changes products. */
  private record ChangesBody(String user, List<Map<String, Object>> changes) {}

  /**
   * A product and the version in the ETag header of the response.
   *
   * @param version the version of the product, or null if the response has no valid ETag
   */
  public record ProductWithVersion(ShortProduct product, @Nullable Long version) {}

  /**
   * Reads all products, page by page. If products change during this call, the pages show different
   * states.
   */
  public StoreResult<List<ShortProduct>> products(Deadline deadline) throws InterruptedException {
    List<ShortProduct> all = new ArrayList<>();
    while (true) {
      String last = all.isEmpty() ? null : all.getLast().name();
      StoreResult<List<ShortProduct>> result =
          get(ApiPaths.products(last, ApiPaths.PRODUCT_PAGE), listOf(ShortProduct.class), deadline);
      if (!(result instanceof StoreResult.Answered<List<ShortProduct>> page)) {
        return result;
      }
      all.addAll(page.value());
      if (page.value().size() < ApiPaths.PRODUCT_PAGE) {
        return new StoreResult.Answered<>(all);
      }
    }
  }

  public StoreResult<ProductWithVersion> product(String name, Deadline deadline)
      throws InterruptedException {
    return get(
        ApiPaths.product(name),
        response ->
            new ProductWithVersion(
                ApiJson.read(response.data(), ShortProduct.class), response.version("ETag")),
        deadline);
  }

  public StoreResult<ShortOrder> order(long number, Deadline deadline) throws InterruptedException {
    String path = ApiPaths.ORDERS + "/" + number;
    return get(path, response -> ApiJson.read(response.data(), ShortOrder.class), deadline);
  }

  /**
   * Unlike {@link ToyStore#order}, this does not wait for a leader to learn the cancelled units.
   */
  StoreResult<Order> fullOrder(long number, Deadline deadline) throws InterruptedException {
    String path = ApiPaths.ORDERS + "/" + number + "?view=full";
    return get(path, response -> ApiJson.read(response.data(), Order.class), deadline);
  }

  /**
   * Reads one page of orders, sorted by order number.
   *
   * @param after the number of the last order before the page, or null for the first page
   */
  public StoreResult<List<ShortOrder>> orders(@Nullable Long after, int limit, Deadline deadline)
      throws InterruptedException {
    String from = after == null ? "" : "after=" + after + "&";
    return get(ApiPaths.ORDERS + "?" + from + "limit=" + limit, listOf(ShortOrder.class), deadline);
  }

  /** Reads the restores of the store, oldest first. */
  public StoreResult<List<Restore>> restores(Deadline deadline) throws InterruptedException {
    return get(ApiPaths.RESTORES, listOf(Restore.class), deadline);
  }

  /**
   * Sends one purchase request.
   *
   * @param key the value of the Idempotency-Key header, or null to send no such header
   */
  public StoreResult<Purchase> buy(
      String name, long quantity, @Nullable String key, Deadline deadline)
      throws InterruptedException {
    return transport.buy(Transport.purchaseBody(name, quantity), key, deadline.timeLimit());
  }

  /**
   * Sends one request that changes products or pools. The store makes either all changes or none.
   *
   * @param user who requests the changes
   * @param changes the fields of each change, as in the API. Times are RFC 3339 texts, and {@code
   *     uses} is a list of {@link PoolUse}
   * @param key the value of the Idempotency-Key header
   * @return the states of the changed products
   */
  public StoreResult<List<ChangedProduct>> changeProducts(
      String user, List<Map<String, Object>> changes, String key, Deadline deadline)
      throws InterruptedException {
    byte[] body = Json.toJson(new ChangesBody(user, changes));
    return transport.attempt(
        frontEnd -> http.post(frontEnd + ApiPaths.PRODUCT_CHANGES, body, key, deadline.timeLimit()),
        listOf(ChangedProduct.class));
  }

  /**
   * Reads one page of the record of all changes of products, sorted by the number of the change.
   *
   * @param after the number of the last change before the page, or -1 for the first page
   * @return a list, in which each price has two decimal places
   */
  public StoreResult<JsonNode> productChanges(long after, int limit, Deadline deadline)
      throws InterruptedException {
    String path = ApiPaths.PRODUCT_CHANGES + "?after=" + after + "&limit=" + limit;
    return get(path, ApiHttpClient.Response::data, deadline);
  }

  /** Sends a request once. The methods that repeat requests can call this function again. */
  @FunctionalInterface
  public interface Request<T> {
    StoreResult<T> send(StoreClient client, Deadline deadline) throws InterruptedException;
  }

  /** See {@link Transport#readWithFailover}. */
  public <T> StoreResult<T> readWithFailover(Request<T> read, Deadline deadline)
      throws InterruptedException {
    return transport.readWithFailover(_ -> read.send(this, deadline), deadline.left());
  }

  /** See {@link Transport#sendUntilAnswered}. */
  public <T> StoreResult<T> sendUntilAnswered(
      Request<T> request, Deadline deadline, boolean waitForStart) throws InterruptedException {
    return transport.sendUntilAnswered(
        limit -> request.send(this, Deadline.in(limit)), deadline.left(), waitForStart);
  }

  /** See {@link Transport#buyUntilDecided}. */
  public PurchaseOutcome buyUntilDecided(
      String name, long quantity, String key, Deadline deadline, BooleanSupplier worthWaiting)
      throws InterruptedException {
    return transport.buyUntilDecided(name, quantity, key, Map.of(), deadline.left(), worthWaiting);
  }

  private <T> StoreResult<T> get(String path, Transport.Decode<T> content, Deadline deadline)
      throws InterruptedException {
    return transport.attempt(frontEnd -> http.get(frontEnd + path, deadline.timeLimit()), content);
  }

  private static <T> Transport.Decode<List<T>> listOf(Class<T> type) {
    return response -> ApiJson.list(response.data(), type);
  }
}
