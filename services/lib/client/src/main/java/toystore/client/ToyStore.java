package toystore.client;

import static toystore.client.Calls.query;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.ApiJson;
import toystore.client.internal.JacksonCheck;
import toystore.client.internal.PurchaseOutcome;
import toystore.client.internal.StoreResult;
import toystore.client.internal.TimeLimit;
import toystore.client.internal.Transport;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Order;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.ProductSummary;
import toystore.protocol.api.Purchase;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Restore;
import toystore.protocol.api.UnsendableTextException;

/**
 * A client for programs that use a store.
 *
 * {@snippet lang=java :
 * import toystore.client.ToyStore;
 *
 * void main(String[] frontEnds) throws InterruptedException {
 *   try (ToyStore store = ToyStore.connect(frontEnds)) {
 *     store.products().forEach(IO::println);
 *     var purchase = store.buy("Tux", 2);
 *     IO.println(store.order(purchase.orderNumber()).orElseThrow());
 *   }
 * }
 * }
 *
 * <p>Each method retries its request until a front end answers or the time limit has passed. The
 * request goes to the next front end if a front end fails or does not answer within 3 s, or if its
 * host does not respond at all for 0.8 s. If there is only one front end and it is slow, the client
 * sends it a second copy of the request on a new connection. All attempts of a purchase have the
 * same {@code Idempotency-Key}, so the product is bought at most once.
 *
 * <p>Every method throws a {@link StoreException} if the store refuses the request, or if no front
 * end answers in time. A string that cannot be transmitted unchanged causes an {@link
 * UnsendableTextException}.
 *
 * <p>Any number of threads can use the same client. {@link #close} ends the requests in progress.
 */
public final class ToyStore implements AutoCloseable {
  private static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(15);
  private static final Duration HEALTH_LIMIT = Duration.ofSeconds(2);

  private final Calls calls;

  /**
   * Creates a client. It opens connections only when they are needed.
   *
   * @param frontEnds the addresses of the front ends, for example {@code http://127.0.0.1:12503}.
   *     The address of a proxy can have a path, which ends with a slash
   * @param timeLimit how long each method may take, with all its retries
   * @throws IllegalArgumentException if an address is invalid, or if there is none
   */
  public ToyStore(List<String> frontEnds, Duration timeLimit) {
    this(frontEnds, timeLimit, null);
  }

  /**
   * Creates a client for front ends that use HTTPS.
   *
   * @param frontEnds the addresses of the front ends, for example {@code https://10.0.0.1:12503}.
   *     User information, a query or a fragment in an address is not sent
   * @param access the certificate of the store and the access token, or null for front ends without
   *     certificates
   * @throws IllegalArgumentException if an address is invalid, or if the list is empty
   */
  public ToyStore(List<String> frontEnds, Duration timeLimit, @Nullable StoreAccess access) {
    this(transport(frontEnds, access), timeLimit, true);
  }

  /**
   * Creates a client on an existing transport. This constructor is only for toyctl, whose commands
   * create their own transport.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not recognise the tag @hidden.
  public ToyStore(Transport transport, Duration timeLimit, boolean waitForStart) {
    this(new Calls(transport, timeLimit, waitForStart));
  }

  private ToyStore(Calls calls) {
    this.calls = calls;
  }

  private static Transport transport(List<String> frontEnds, @Nullable StoreAccess access) {
    JacksonCheck.run();
    if (frontEnds.isEmpty()) {
      throw new IllegalArgumentException("at least one front end is needed");
    }
    if (access != null && !frontEnds.stream().allMatch(address -> address.startsWith("https://"))) {
      throw new IllegalArgumentException(
          "the addresses of front ends with certificates begin with https://; other connections are"
              + " not encrypted and would reveal the access token");
    }
    return new Transport(
        ApiHttpClient.lasting(access == null ? null : access.credentials(), frontEnds.size()),
        frontEnds.stream().map(ToyStore::address).toList(),
        0);
  }

  /** Creates a client with a time limit of 15 s. */
  public static ToyStore connect(String... frontEnds) {
    return new ToyStore(List.of(frontEnds), DEFAULT_TIME_LIMIT);
  }

  private static String address(String text) {
    URI uri = text.matches("https?://.*") ? URI.create(text) : null;
    if (uri == null
        || uri.getHost() == null
        || !(uri.getRawPath().isEmpty() || uri.getRawPath().endsWith("/"))) {
      throw new IllegalArgumentException(
          "the address of a front end must be like http://127.0.0.1:12503, or like"
              + " https://shop.example/store/ with a slash at the end, not "
              + text);
    }
    return uri.getScheme() + "://" + uri.getAuthority() + uri.getRawPath().replaceFirst("/$", "");
  }

  /**
   * Returns a client that adds headers to each request, such as {@code traceparent} and {@code
   * X-Request-Id}. It shares the connections of this client, so {@link #close} closes both clients.
   *
   * <p>A header that would change the meaning of a request, such as {@code Idempotency-Key} or
   * {@code Authorization}, causes an {@link UnsendableTextException} before the request is sent.
   *
   * @param headers supplies the headers. It is called on the calling thread, once for each request
   *     and not again for retries. A header with a null value is omitted. A supplied header
   *     replaces a header of the same name that this client already adds
   */
  public ToyStore withHeaders(Supplier<? extends Map<String, ? extends @Nullable String>> headers) {
    return new ToyStore(
        calls.with(() -> {
          Map<String, @Nullable String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
          all.putAll(calls.ofShop().get());
          all.putAll(headers.get());
          return all;
        }));
  }

  /**
   * Returns whether people can buy, for a health check. Asks the front ends one after the other,
   * each at most once and for at most 2 s, until a front end says yes. This method throws no {@link
   * StoreException}: if the store does not answer, the result says that people cannot buy.
   */
  public Health health() throws InterruptedException {
    Transport transport = calls.transport();
    Map<String, String> headers = calls.headers(null);
    TimeLimit end = TimeLimit.of(calls.timeLimit());
    StoreResult<Health> result =
        transport.askInTurn(
            frontEnd ->
                transport.http().get(frontEnd + "/cluster", headers, end.atMost(HEALTH_LIMIT)),
            response -> ApiJson.read(response.data().path("verdict"), Health.class),
            Health::canBuy);
    return switch (result) {
      case StoreResult.Answered<Health>(Health health) -> health;
      case StoreResult.Failed<Health> failed -> new Health(false, failed.message());
    };
  }

  /** Like {@link #change(List, String)}, with a random idempotency key. */
  public List<ChangedProduct> change(ProductChange... changes) throws InterruptedException {
    return change(List.of(changes), UUID.randomUUID().toString());
  }

  /** Like {@link #change(List, String, String)}, with the user name {@code shop}. */
  public List<ChangedProduct> change(List<ProductChange> changes, String key)
      throws InterruptedException {
    return change(changes, key, "shop");
  }

  /**
   * Adds or changes products and pools, at most once for each idempotency key. The store makes
   * either all changes or none, and every front end shows them when this method returns. Needs the
   * role {@code operate}.
   *
   * @param changes 1 to 1,000 changes, which the store makes in this order
   * @param key as for {@link #buy(String, long, String)}. After a {@link StoreException#temporary}
   *     failure the changes may still happen, so repeat them with the same key
   * @param user the author that the products' change history records. If the client has a token,
   *     the token's name is recorded instead
   * @return the new states of the changed products and pools
   */
  public List<ChangedProduct> change(List<ProductChange> changes, String key, String user)
      throws InterruptedException {
    var body = Calls.given("user", user, "changes", Calls.required(changes));
    return calls
        .write("/product-changes", body, null, key, Calls.page(ChangedProduct.class))
        .items();
  }

  /**
   * Returns the methods for checkouts, pools, refunds, the feed and the reports. They use the
   * connections of this client.
   */
  public Sales sales() {
    return new Sales(calls);
  }

  /** Returns all products, in the order in which the catalog lists them. */
  public List<Product> products() throws InterruptedException {
    return calls.all("/products?view=full", Product.class);
  }

  /**
   * Returns the products whose field {@code group} has this value, such as the products of one show
   * or one product line.
   */
  public List<Product> productsOf(String group) throws InterruptedException {
    return calls.all(query("/products?view=full", "group", group), Product.class);
  }

  /**
   * Returns all fields of a product, or an empty result if no product has this name. This read is
   * never cached, so {@link #productSummary} is faster.
   */
  public Optional<Product> product(String name) throws InterruptedException {
    return find(productPath(name) + "?view=full", Product.class);
  }

  /**
   * Returns the name, price and quantity of a product, or an empty result if no product has this
   * name. The front end answers from its cache, unless the product uses a pool. The answer is never
   * out of date, unless the store has the setting {@code cache.serve-stale} turned on and its
   * catalog is down.
   */
  public Optional<ProductSummary> productSummary(String name) throws InterruptedException {
    return find(productPath(name), ProductSummary.class);
  }

  private static String productPath(String name) {
    return Calls.below("/products", name, "the name of a product");
  }

  /**
   * Returns an order with the number of its cancelled units, or an empty result if no order has
   * this number. Fails if the order is archived.
   */
  public Optional<Order> order(long number) throws InterruptedException {
    Optional<Order> order = find("/orders/" + number + "?view=full", Order.class);
    if (order.isEmpty() || order.get().cancelled() != null) {
      return order;
    }
    // A replica that has no leader omits the field "cancelled". Read the count separately, because
    // a cancelled order would otherwise look as if it were not cancelled.
    List<JsonNode> rows = calls.all("/cancelled-units?orders=" + number, JsonNode.class);
    int units = rows.stream().mapToInt(row -> row.path("quantity").asInt()).sum();
    return Optional.of(order.get().withCancelled(units));
  }

  private <T> Optional<T> find(String path, Class<T> type) throws InterruptedException {
    try {
      return Optional.of(calls.get(path, Calls.one(type)));
    } catch (StoreException e) {
      if (e.status() == 404) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Returns the orders after a given order number. To read all orders, begin with null, and
   * continue with the number of the last order that you got, until the list is empty. If your
   * program stores this number to resume later, use {@link #follow} instead, because order numbers
   * can be reused after a restore.
   *
   * @param after the number of the last order that the caller has, or null to begin with the first
   *     order
   * @param limit the largest number of orders in the list, at most 1,000
   */
  public List<Order> orders(@Nullable Long after, int limit) throws InterruptedException {
    String path = query("/orders?view=full", "after", after, "limit", limit);
    return calls.get(path, Calls.page(Order.class)).items();
  }

  /**
   * Like {@link #orders}, but detects restores. If a restore has lost orders that the caller has
   * already read, this method reports the restore and continues from the first lost order number.
   */
  public FollowedOrders follow(FollowedOrders.Position position, int limit)
      throws InterruptedException {
    Restore restored = null;
    long after = position.after();
    long knownMs = position.restoredMs();
    while (true) {
      List<Order> page = orders(after < 0 ? null : after, limit);
      // Read the list of restores only after reading the page. If the list has a new restore, the
      // page may be invalid, and the loop reads the page again.
      long beforeMs = knownMs;
      List<Restore> restores = restores();
      // If the last restore that the caller has seen is missing from the list, the store has since
      // been restored from a backup that is older than that restore. Then treat all of the caller's
      // orders as lost.
      boolean isUndone =
          beforeMs != 0 && restores.stream().noneMatch(one -> one.timeMs() == beforeMs);
      for (Restore listed : restores) {
        Restore restore = isUndone ? new Restore(0, listed.timeMs()) : listed;
        if (restore.timeMs() > beforeMs) {
          knownMs = Math.max(knownMs, restore.timeMs());
          if (restore.concerns(after)) {
            restored = restore;
            after = restore.firstOrder() - 1;
          }
        }
      }
      if (knownMs == beforeMs) {
        long last = page.isEmpty() ? after : page.getLast().number();
        return new FollowedOrders(restored, page, new FollowedOrders.Position(last, knownMs));
      }
    }
  }

  /** Returns the restores of the store, oldest first. */
  public List<Restore> restores() throws InterruptedException {
    return calls.get("/restores", Calls.page(Restore.class)).items();
  }

  /**
   * Buys a product, with a random idempotency key.
   *
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public Purchase buy(String name, long quantity) throws InterruptedException {
    return buy(name, quantity, UUID.randomUUID().toString());
  }

  /**
   * Buys a product, at most once for each idempotency key. To avoid buying twice even if your
   * program crashes during the purchase, store the key first, and later repeat the purchase with
   * the same key.
   *
   * @param key 1 to 255 printable ASCII characters, with no space at either end. Each purchase
   *     needs its own key
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public Purchase buy(String name, long quantity, String key) throws InterruptedException {
    String what = "the purchase of " + quantity + " " + name;
    PurchaseOutcome outcome =
        calls
            .transport()
            .buyUntilDecided(
                name, quantity, key, calls.headers(null), calls.timeLimit(), () -> true);
    return switch (outcome) {
      case PurchaseOutcome.Placed placed -> placed.purchase();
      case PurchaseOutcome.Failed(var failure) ->
          throw failure.judged()
              ? new StoreException(what, withReason(failure))
              : new UndecidedPurchaseException(what, key, failure);
      case PurchaseOutcome.Undecided(var last) ->
          throw new UndecidedPurchaseException(what, key, last);
    };
  }

  /**
   * Adds the reason {@code out_of_stock} to a refusal with status 409 that has no reason. The store
   * omits the reason in only one case: the purchase has no customer id, and the stock of the
   * product itself (not that of a pool) is too low.
   */
  private static StoreResult.Failed<?> withReason(StoreResult.Failed<?> failure) {
    if (failure instanceof StoreResult.Refused<?> refused
        && refused.status() == 409
        && refused.error() instanceof ObjectNode error
        && !error.has("reason")) {
      ObjectNode named = error.deepCopy().put("reason", Refusal.Reason.OUT_OF_STOCK.toString());
      return new StoreResult.Refused<>(409, refused.message(), null, named);
    }
    return failure;
  }

  /**
   * Buys a product for a customer, at most once for each idempotency key. The units count towards
   * the product's limit per customer.
   *
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public Purchase buyFor(String customer, String name, long quantity, String key)
      throws InterruptedException {
    var body = Calls.given("name", name, "quantity", quantity, "customer", customer);
    return calls.buy("/orders", body, null, key, Transport::purchase);
  }

  /**
   * Returns whether this client, or another client that shares its connections, has been closed.
   */
  public boolean isClosed() {
    return calls.transport().http().isClosed();
  }

  /** Ends all requests in progress, and closes the connections. */
  @Override
  public void close() {
    calls.transport().http().close();
  }
}
