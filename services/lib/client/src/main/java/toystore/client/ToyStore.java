package toystore.client;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Order;
import toystore.protocol.api.Product;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Restore;
import toystore.protocol.api.UnsendableTextException;

/**
 * A client for programs that use a store.
 *
 * {@snippet lang=java :
 * import toystore.client.ToyStore;
 *
 * class Shop {
 *   public static void main(String[] frontEnds) throws InterruptedException {
 *     try (ToyStore store = ToyStore.connect(frontEnds)) {
 *       store.products().forEach(System.out::println);
 *       var purchase = store.buy("Tux", 2);
 *       System.out.println(store.order(purchase.orderNumber()).orElseThrow());
 *     }
 *   }
 * }
 * }
 *
 * <p>Each method repeats its request until a front end answers or the time limit has passed. If a
 * front end fails or does not answer within 3 s, or if its host is silent for 0.8 s, the request
 * goes to the next one. If the only front end is slow, it also gets a copy on a new connection. All
 * requests of a purchase have the same {@code Idempotency-Key}, so the product is bought at most
 * once. Every method throws a {@link StoreException} if the store refuses the request, or if nobody
 * answers in time. A text that cannot be sent exactly causes an {@link UnsendableTextException}.
 *
 * <p>Any number of threads can use the same client. {@link #close} ends the requests in progress.
 */
public final class ToyStore implements AutoCloseable {
  private static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(15);
  private static final int NOT_FOUND = 404;

  private final ApiHttpClient http;
  private final StoreClient client;
  private final Duration timeLimit;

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
   * Creates a client for front ends that have certificates.
   *
   * @param frontEnds the addresses of the front ends, for example {@code https://10.0.0.1:12503}. A
   *     user, query or fragment in an address is not sent
   * @param access the certificate of the store and the access token, or null for front ends without
   *     certificates
   * @throws IllegalArgumentException if an address is invalid, or if there is none
   */
  public ToyStore(List<String> frontEnds, Duration timeLimit, @Nullable StoreAccess access) {
    if (frontEnds.isEmpty()) {
      throw new IllegalArgumentException("at least one front end is needed");
    }
    if (access != null && !frontEnds.stream().allMatch(address -> address.startsWith("https://"))) {
      throw new IllegalArgumentException(
          "the addresses of front ends with certificates begin with https://; other connections are"
              + " not encrypted and would reveal the access token");
    }
    this.http = new ApiHttpClient(access, frontEnds.size() > 1 ? new SilentHostCheck() : null);
    this.client = new StoreClient(http, frontEnds.stream().map(ToyStore::address).toList(), 0);
    this.timeLimit = timeLimit;
  }

  /** Creates a client with a time limit of 15 s. */
  public static ToyStore connect(String... frontEnds) {
    return new ToyStore(List.of(frontEnds), DEFAULT_TIME_LIMIT);
  }

  private static String address(String text) {
    URI uri = URI.create(text);
    if (uri.getHost() == null
        || !List.of("http", "https").contains(uri.getScheme())
        || !(uri.getRawPath().isEmpty() || uri.getRawPath().endsWith("/"))) {
      throw new IllegalArgumentException(
          "the address of a front end must be like http://127.0.0.1:12503, or like"
              + " https://shop.example/store/ with a slash at the end, not "
              + text);
    }
    return uri.getScheme() + "://" + uri.getAuthority() + uri.getRawPath().replaceFirst("/$", "");
  }

  /** Checkouts, pools, cancellations and the feed, on the connections of this client. */
  public Sales sales() {
    return new Sales(client, timeLimit, true);
  }

  /** Returns all products, in the order of the catalog. */
  public List<Product> products() throws InterruptedException {
    return read("products", StoreClient::products).orElseThrow();
  }

  /** Returns a product, or nothing if no product has this name. */
  public Optional<Product> product(String name) throws InterruptedException {
    return read("the product " + name, (store, deadline) -> store.product(name, deadline))
        .map(StoreClient.ProductWithVersion::product);
  }

  /** Returns an order, or nothing if no order has this number. Fails if the order is archived. */
  public Optional<Order> order(long number) throws InterruptedException {
    return read("order " + number, (store, deadline) -> store.order(number, deadline));
  }

  /**
   * Returns the orders that follow an order. To read all orders, begin with null, and continue with
   * the number of the last order that you got, until the list is empty. A program that keeps this
   * number for later uses {@link #follow}, because a restore gives numbers again.
   *
   * @param after the number of the last order that the caller has, or null for none
   * @param limit the largest number of orders in the list, at most 1,000
   */
  public List<Order> orders(@Nullable Long after, int limit) throws InterruptedException {
    return read("orders", (store, deadline) -> store.orders(after, limit, deadline)).orElseThrow();
  }

  /** Like {@link #orders}, but goes back if a restore has lost orders that the caller has read. */
  public FollowedOrders follow(FollowedOrders.Position position, int limit)
      throws InterruptedException {
    Restore restored = null;
    long after = position.after();
    long knownMs = position.restoredMs();
    while (true) {
      List<Order> page = orders(after < 0 ? null : after, limit);
      // The page is valid only if no restore came before its end.
      long beforeMs = knownMs;
      List<Restore> restores = restores();
      // A backup from before the known restore has replaced all that followed it.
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
        long last = page.isEmpty() ? after : page.get(page.size() - 1).number();
        return new FollowedOrders(restored, page, new FollowedOrders.Position(last, knownMs));
      }
    }
  }

  /** Returns the restores of the store, oldest first. */
  public List<Restore> restores() throws InterruptedException {
    return read("restores", StoreClient::restores).orElse(List.of());
  }

  private <T> Optional<T> read(String what, StoreClient.Request<T> read)
      throws InterruptedException {
    StoreResult<T> result = client.sendUntilAnswered(read, Deadline.in(timeLimit), true);
    if (result instanceof StoreResult.Answered<T> answered) {
      return Optional.of(answered.value());
    }
    if (result instanceof StoreResult.Refused<T> refused && refused.status() == NOT_FOUND) {
      return Optional.empty();
    }
    StoreResult.Failed<T> failure = (StoreResult.Failed<T>) result;
    throw new StoreException(text(what, failure), failure);
  }

  /**
   * Buys a product once, with a new key.
   *
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public StoreClient.Purchase buy(String name, long quantity) throws InterruptedException {
    return buy(name, quantity, UUID.randomUUID().toString());
  }

  /**
   * Buys a product once for each key. A program that must not buy twice, even if it crashes during
   * the purchase, stores the key first, and later repeats the purchase with the same key.
   *
   * @param key 1 to 255 printable characters of ASCII that no other purchase has, with no space at
   *     either end
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public StoreClient.Purchase buy(String name, long quantity, String key)
      throws InterruptedException {
    String what = "the purchase of " + quantity + " " + name;
    AtomicReference<@Nullable Refusal> refusal = new AtomicReference<>();
    PurchaseOutcome outcome =
        client.buyUntilDecided(
            name, quantity, key, Deadline.in(timeLimit), () -> true, refusal::set);
    if (outcome instanceof PurchaseOutcome.Placed placed) {
      return placed.purchase();
    }
    if (outcome instanceof PurchaseOutcome.Undecided unknown) {
      throw undecided(what, key, unknown.last());
    }
    StoreResult.Failed<?> failure = ((PurchaseOutcome.Failed) outcome).failure();
    if (failure instanceof StoreResult.Refused<?> refused && refused.status() < 500) {
      throw new StoreException(text(what, failure), failure, refusal.get());
    }
    throw undecided(what, key, failure);
  }

  private static UndecidedPurchaseException undecided(
      String what, String key, StoreResult.Failed<?> failure) {
    return new UndecidedPurchaseException(
        text(what, failure) + "; the purchase may still happen", key, failure);
  }

  static String text(String what, StoreResult.Failed<?> failure) {
    return what
        + ": "
        + (failure instanceof StoreResult.Refused<?> refused
            ? refused.message()
            : ((StoreResult.Unanswered<?>) failure).message());
  }

  /** Ends all requests in progress, and closes the connections; see {@link ApiHttpClient#close}. */
  @Override
  public void close() {
    http.close();
  }
}
