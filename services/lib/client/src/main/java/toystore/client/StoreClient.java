package toystore.client;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FailureText;
import toystore.protocol.api.Order;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Product;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Restore;
import toystore.protocol.codec.Json;
import toystore.protocol.message.ProductChanges;

/**
 * Sends requests to the public API, and returns the result of each request as a value. Programs
 * that only want to use a store are simpler with {@link ToyStore}.
 *
 * <p>The client sends each request to one of several front ends. After a request without an answer
 * or with status 503, the client uses the next front end. {@link #readWithFailover}, {@link
 * #sendUntilAnswered} and {@link #buyUntilDecided} repeat a request that fails. All other methods
 * send each request only once. Thread-safe.
 */
public final class StoreClient {
  private final ApiHttpClient http;
  private final FrontEndSelector frontEnds;

  /**
   * @param frontEnds the addresses of the front ends, {@code http://host:port}
   * @param preferred the index of the front end to use first
   */
  public StoreClient(ApiHttpClient http, List<String> frontEnds, int preferred) {
    this.http = http;
    this.frontEnds = new FrontEndSelector(frontEnds, preferred);
  }

  public List<String> frontEnds() {
    return frontEnds.all();
  }

  /** Selects the preferred front end for the next request. */
  public void returnToPreferred() {
    frontEnds.returnToPreferred();
  }

  /** The JSON object that surrounds the content of every successful response. */
  record Data<T>(T data) {}

  /** The body of a purchase request. */
  private record PurchaseBody(String name, long quantity) {}

  /** The body of a request that changes products. */
  private record ChangesBody(String user, List<Map<String, Object>> changes) {}

  /** The content of a successful response to a purchase request. */
  private record PurchaseAnswer(long orderNumber) {}

  /**
   * A product and the version in the ETag header of the response.
   *
   * @param version the version of the product, or null if the response has no valid ETag
   */
  public record ProductWithVersion(Product product, @Nullable Long version) {}

  /**
   * A committed purchase.
   *
   * @param productVersion the version of the product after the purchase, or null if the response
   *     contains no version
   * @param replayed whether an earlier request with the same Idempotency-Key placed the order
   * @param proof says which order a later write means, or null if an older release has answered
   */
  public record Purchase(
      long orderNumber, @Nullable Long productVersion, boolean replayed, @Nullable String proof) {
    public Purchase(long orderNumber, @Nullable Long productVersion, boolean replayed) {
      this(orderNumber, productVersion, replayed, null);
    }
  }

  /** The path of a product in the API. Special characters of the name are percent-encoded. */
  public static String productPath(String name) {
    return ApiPaths.product(name);
  }

  /** The JSON body of a purchase request. */
  public static byte[] purchaseBody(String name, long quantity) {
    return Json.toJson(new PurchaseBody(name, quantity));
  }

  /**
   * Reads all products, page by page. If products change during this call, the pages show different
   * states.
   */
  public StoreResult<List<Product>> products(Deadline deadline) throws InterruptedException {
    List<Product> all = new ArrayList<>();
    while (true) {
      String last = all.isEmpty() ? null : all.get(all.size() - 1).name();
      StoreResult<List<Product>> result = products(last, ApiPaths.PRODUCT_PAGE, deadline);
      if (!(result instanceof StoreResult.Answered<List<Product>> page)) {
        return result;
      }
      all.addAll(page.value());
      if (page.value().size() < ApiPaths.PRODUCT_PAGE) {
        return new StoreResult.Answered<>(all);
      }
    }
  }

  /**
   * Reads one page of products, in the order of the catalog.
   *
   * @param after the name of the last product before the page, or null for the first page
   */
  public StoreResult<List<Product>> products(@Nullable String after, int limit, Deadline deadline)
      throws InterruptedException {
    return get(
        ApiPaths.products(after, limit), new TypeReference<Data<List<Product>>>() {}, deadline);
  }

  public StoreResult<ProductWithVersion> product(String name, Deadline deadline)
      throws InterruptedException {
    return frontEnds.attempt(
        frontEnd -> http.get(frontEnd + productPath(name), deadline.timeLimit()),
        response ->
            new ProductWithVersion(
                data(response, new TypeReference<Data<Product>>() {}),
                version(response.header("ETag"))));
  }

  public StoreResult<Order> order(long number, Deadline deadline) throws InterruptedException {
    return get(ApiPaths.ORDERS + "/" + number, new TypeReference<Data<Order>>() {}, deadline);
  }

  /**
   * Reads one page of orders, sorted by order number.
   *
   * @param after the number of the last order before the page, or null for the first page
   */
  public StoreResult<List<Order>> orders(@Nullable Long after, int limit, Deadline deadline)
      throws InterruptedException {
    String from = after == null ? "" : "after=" + after + "&";
    return get(
        ApiPaths.ORDERS + "?" + from + "limit=" + limit,
        new TypeReference<Data<List<Order>>>() {},
        deadline);
  }

  /** Reads the restores of the store, oldest first. */
  public StoreResult<List<Restore>> restores(Deadline deadline) throws InterruptedException {
    return get(ApiPaths.RESTORES, new TypeReference<Data<List<Restore>>>() {}, deadline);
  }

  /**
   * Sends one purchase request.
   *
   * @param key the value of the Idempotency-Key header, or null to send no such header
   */
  public StoreResult<Purchase> buy(
      String name, long quantity, @Nullable String key, Deadline deadline)
      throws InterruptedException {
    byte[] body = purchaseBody(name, quantity);
    return frontEnds.attempt(
        frontEnd -> http.post(frontEnd + ApiPaths.ORDERS, body, key, deadline.timeLimit()),
        StoreClient::purchase);
  }

  static Purchase purchase(ApiHttpClient.Response response) throws IOException {
    return new Purchase(
        data(response, new TypeReference<Data<PurchaseAnswer>>() {}).orderNumber,
        version(response.header(ApiPaths.PRODUCT_VERSION)),
        "true".equals(response.header(ApiPaths.REPLAYED)),
        response.header(ApiPaths.ORDER_PROOF));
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
  public StoreResult<List<ProductChanges.State>> changeProducts(
      String user, List<Map<String, Object>> changes, String key, Deadline deadline)
      throws InterruptedException {
    byte[] body = Json.toJson(new ChangesBody(user, changes));
    return frontEnds.attempt(
        frontEnd -> http.post(frontEnd + ApiPaths.PRODUCT_CHANGES, body, key, deadline.timeLimit()),
        response -> data(response, new TypeReference<Data<List<ProductChanges.State>>>() {}));
  }

  /**
   * Reads one page of the record of all changes of products, sorted by the number of the change.
   *
   * @param after the number of the last change before the page, or -1 for the first page
   * @return a list, in which each price has two decimal places
   */
  public StoreResult<JsonNode> productChanges(long after, int limit, Deadline deadline)
      throws InterruptedException {
    return productChanges(after, limit, false, deadline);
  }

  /**
   * Reads one page of the changes of products. The full view also contains the automatic restocks,
   * and the changes of pools.
   */
  public StoreResult<JsonNode> productChanges(
      long after, int limit, boolean full, Deadline deadline) throws InterruptedException {
    String path =
        ApiPaths.PRODUCT_CHANGES
            + "?after="
            + after
            + "&limit="
            + limit
            + (full ? "&view=full" : "");
    return frontEnds.attempt(
        frontEnd -> http.get(frontEnd + path, deadline.timeLimit()),
        response -> Json.tree(response.body()).path("data"));
  }

  /** Sends a request once. The methods that repeat requests can call this function again. */
  @FunctionalInterface
  public interface Request<T> {
    StoreResult<T> send(StoreClient client, Deadline deadline) throws InterruptedException;
  }

  /**
   * Sends a read request, and repeats it at the next front end if the connection fails. The method
   * tries each front end at most once.
   */
  public <T> StoreResult<T> readWithFailover(Request<T> read, Deadline deadline)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      StoreResult<T> result = read.send(this, deadline);
      boolean connectionFailed =
          result instanceof StoreResult.Unanswered<T> failure
              && (failure.reason() == StoreResult.Reason.UNREACHABLE
                  || failure.reason() == StoreResult.Reason.CONNECTION_LOST);
      if (!connectionFailed || attempt == frontEnds.count()) {
        return result;
      }
    }
  }

  /**
   * Repeats a request until the store answers it or the deadline passes. Status 503 does not count
   * as an answer. Use this method only for reads, and for requests with an Idempotency-Key.
   *
   * @param waitForStart whether to retry if no front end accepts a connection
   * @return the answer. If there is none, the last failure of a request that a front end may have
   *     received; if there was no such request, the last failure
   */
  public <T> StoreResult<T> sendUntilAnswered(
      Request<T> request, Deadline deadline, boolean waitForStart) throws InterruptedException {
    Retries retries = new Retries(http, frontEnds.count(), deadline);
    StoreResult<T> received = null;
    for (int attempt = 1; ; attempt++) {
      StoreResult<T> result = request.send(this, retries.nextAttempt());
      if (!(result instanceof StoreResult.Failed<T> failure) || !failure.temporary()) {
        return result;
      }
      if (!isUnreachable(failure)) {
        received = failure;
      }
      boolean notRunning = received == null && attempt >= frontEnds.count();
      if ((notRunning && !waitForStart) || !retries.pause(failure)) {
        return received == null ? failure : received;
      }
    }
  }

  private static boolean isUnreachable(StoreResult.Failed<?> failure) {
    return failure instanceof StoreResult.Unanswered<?> unanswered
        && unanswered.reason() == StoreResult.Reason.UNREACHABLE;
  }

  /**
   * Repeats a purchase request with the same key until the store decides the purchase or the
   * deadline passes. The purchase happens at most once, even if several front ends receive the
   * request.
   *
   * @param worthWaiting whether to retry if no front end accepts a connection and no request was
   *     sent yet; if false, the outcome is {@link PurchaseOutcome.Failed}
   */
  public PurchaseOutcome buyUntilDecided(
      String name, long quantity, String key, Deadline deadline, BooleanSupplier worthWaiting)
      throws InterruptedException {
    return buyUntilDecided(name, quantity, key, deadline, worthWaiting, refusal -> {});
  }

  /** Also passes on the refusal of each answer with status 409, or null if it has none. */
  public PurchaseOutcome buyUntilDecided(
      String name,
      long quantity,
      String key,
      Deadline deadline,
      BooleanSupplier worthWaiting,
      Consumer<@Nullable Refusal> onConflict)
      throws InterruptedException {
    HeaderText.requireKey(key);
    byte[] body = purchaseBody(name, quantity);
    Retries retries = new Retries(http, frontEnds.count(), deadline);
    boolean sent = false;
    boolean lost = false;
    StoreResult.Failed<Purchase> untrusted = null;
    for (int attempt = 1; ; attempt++) {
      StoreResult<Purchase> result =
          exchange(
              ApiPaths.ORDERS,
              body,
              key,
              null,
              retries.nextAttempt(),
              StoreClient::purchase,
              onConflict);
      if (result instanceof StoreResult.Answered<Purchase> answered) {
        return new PurchaseOutcome.Placed(answered.value(), attempt);
      }
      StoreResult.Failed<Purchase> failure = (StoreResult.Failed<Purchase>) result;
      if (!failure.temporary()) {
        // A front end that did not answer may still be working on the purchase. If the product is
        // restocked, this purchase succeeds although another front end had no stock for it.
        return lost
                && failure instanceof StoreResult.Refused<Purchase> refused
                && refused.status() == 409
            ? new PurchaseOutcome.Undecided(failure)
            : new PurchaseOutcome.Failed(failure);
      }
      boolean unreachable = isUnreachable(failure);
      sent |= !unreachable;
      lost |= !unreachable && failure instanceof StoreResult.Unanswered;
      if (failure instanceof StoreResult.Unanswered<Purchase> unanswered
          && FailureText.isRefusedCertificate(unanswered.cause())) {
        untrusted = failure;
      }
      if (attempt >= frontEnds.count() && !sent && untrusted != null) {
        return new PurchaseOutcome.Failed(untrusted);
      }
      if (attempt == frontEnds.count() && !sent && !worthWaiting.getAsBoolean()) {
        return new PurchaseOutcome.Failed(failure);
      }
      if (!retries.pause(failure)) {
        return new PurchaseOutcome.Undecided(failure);
      }
    }
  }

  /** Sends one request, which is a POST if it has a body. */
  <T> StoreResult<T> exchange(
      String path,
      byte @Nullable [] body,
      @Nullable String key,
      @Nullable String proof,
      Deadline deadline,
      FrontEndSelector.Decode<T> content,
      Consumer<@Nullable Refusal> onConflict)
      throws InterruptedException {
    return frontEnds.attempt(
        frontEnd -> {
          ApiHttpClient.Response response =
              body == null
                  ? http.get(frontEnd + path, deadline.timeLimit())
                  : http.post(frontEnd + path, body, key, proof, deadline.timeLimit());
          if (response.status() == 409) {
            onConflict.accept(refusalIn(response));
          }
          return response;
        },
        content);
  }

  /** Reads a report, and passes on the body of an error. */
  <T> StoreResult<T> report(
      String path, TypeReference<Data<T>> rows, Deadline deadline, Consumer<byte[]> onError)
      throws InterruptedException {
    return frontEnds.attempt(
        frontEnd -> {
          ApiHttpClient.Response response = http.getSlow(frontEnd + path, deadline.timeLimit());
          if (!response.ok()) {
            onError.accept(response.body());
          }
          return response;
        },
        response -> data(response, rows));
  }

  private static @Nullable Refusal refusalIn(ApiHttpClient.Response response) {
    try {
      return Refusal.in(Json.tree(response.body()).path("error"));
    } catch (IOException e) {
      return null;
    }
  }

  boolean isClosed() throws InterruptedException {
    return http.isClosedWithin(Duration.ZERO);
  }

  private <T> StoreResult<T> get(String path, TypeReference<Data<T>> type, Deadline deadline)
      throws InterruptedException {
    return frontEnds.attempt(
        frontEnd -> http.get(frontEnd + path, deadline.timeLimit()),
        response -> data(response, type));
  }

  private static <T> T data(ApiHttpClient.Response response, TypeReference<Data<T>> type)
      throws IOException {
    // A newer store may add fields.
    return Json.mapper()
        .readerFor(type)
        .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .<Data<T>>readValue(response.body())
        .data;
  }

  private static @Nullable Long version(@Nullable String header) {
    String digits = header == null ? "" : header.replace("\"", "");
    return digits.matches("[0-9]{1,18}") ? Long.valueOf(digits) : null;
  }
}
