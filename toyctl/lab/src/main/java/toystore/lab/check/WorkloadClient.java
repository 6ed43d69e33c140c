package toystore.lab.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.http.ShortOrder;
import toystore.internal.id.Uuids;
import toystore.toyctl.cluster.ShortViews;

/**
 * One client of a workload. The client repeats each purchase with the same key until the purchase
 * has an outcome.
 *
 * <p>Unlike the clients of {@code toyctl load}, this client retries after 25 ms, and reports every
 * attempt to the checkers.
 */
final class WorkloadClient {
  private static final int PURCHASES_KEPT = 64;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(25);

  private final Transport store;
  private final Duration requestTimeout;
  private final List<String> products;
  private final WorkloadProfile profile;
  private final WorkloadMonitor monitor;
  private final Random random;
  private final String keyPrefix;
  private final BooleanSupplier mayRetry;
  private final List<Purchase> acknowledged = new ArrayList<>();
  private long purchases;

  /** An acknowledged purchase, which the client can repeat later. */
  private record Purchase(String key, ShortOrder order, long version) {}

  /**
   * Creates a client.
   *
   * @param requestTimeout the time limit of one request, which must exceed the front end's own
   *     deadline for a request
   * @param keyPrefix the prefix of the keys of this client, which no other client uses
   * @param mayRetry whether the client may retry a purchase that has no outcome
   */
  WorkloadClient(
      Transport store,
      Duration requestTimeout,
      List<String> products,
      WorkloadProfile profile,
      WorkloadMonitor monitor,
      Random random,
      String keyPrefix,
      BooleanSupplier mayRetry) {
    this.store = store;
    this.requestTimeout = requestTimeout;
    this.products = products;
    this.profile = profile;
    this.monitor = monitor;
    this.random = random;
    this.keyPrefix = keyPrefix;
    this.mayRetry = mayRetry;
  }

  /** Sends one random request, repeats it if necessary, and pauses. */
  void step() throws InterruptedException {
    // All random numbers are drawn first, so that the choices do not depend on the answers of the
    // store.
    String name = products.get(random.nextInt(products.size()));
    double kind = random.nextDouble();
    double detail = random.nextDouble();
    int quantity = 1 + random.nextInt(profile.maxQuantity());
    store.returnToPreferred();
    long start = System.nanoTime();
    if (kind >= profile.purchases()) {
      if (detail < profile.orderReads() && monitor.orders().count() > 0) {
        long any = (long) (random.nextDouble() * monitor.orders().count());
        readOrder(detail < profile.orderReads() / 2 ? monitor.orders().newest() : any);
      } else {
        readProduct(name);
      }
    } else if (detail < profile.repeats() && !acknowledged.isEmpty()) {
      repeat(acknowledged.get(random.nextInt(acknowledged.size())));
    } else {
      buy(name, quantity);
    }
    monitor.problems().completed(start);
    Thread.sleep(profile.pause());
  }

  private void readProduct(String name) throws InterruptedException {
    long floor = monitor.products().newestVersion(name);
    long start = System.nanoTime();
    switch (ShortViews.product(store, name, requestTimeout)) {
      case StoreResult.Answered<ShortViews.ProductWithVersion>(var answer) -> {
        monitor
            .products()
            .read(name, floor, version(answer.version()), answer.product().quantity());
        monitor.reads().increment();
      }
      case StoreResult.Failed<?> failed -> countOrReport("a read of " + name, start, failed);
    }
  }

  private void readOrder(long number) throws InterruptedException {
    boolean mustExist = monitor.orders().isKnown(number);
    long start = System.nanoTime();
    switch (ShortViews.order(store, number, requestTimeout)) {
      case StoreResult.Answered<ShortOrder>(ShortOrder order) -> {
        monitor.orders().observed(order);
        monitor.reads().increment();
      }
      // Status 410 means that the order was archived before this workload began.
      case StoreResult.Refused<?> refused
          when refused.status() == 404 || refused.status() == 410 -> {
        monitor.orders().notFound(number, mustExist);
        monitor.reads().increment();
      }
      case StoreResult.Failed<?> failed ->
          countOrReport("a read of order " + number, start, failed);
    }
  }

  private void buy(String name, int quantity) throws InterruptedException {
    String key = keyPrefix + purchases++;
    Purchase purchase = buy(name, quantity, key);
    if (purchase != null) {
      if (acknowledged.size() == PURCHASES_KEPT) {
        acknowledged.set(random.nextInt(PURCHASES_KEPT), purchase);
      } else {
        acknowledged.add(purchase);
      }
    }
  }

  /**
   * Sends a purchase with the given idempotency key, and retries until the purchase has an outcome.
   * Returns null if the purchase was not acknowledged.
   */
  private @Nullable Purchase buy(String name, int quantity, String key)
      throws InterruptedException {
    UUID id = Uuids.fromIdempotencyKey(key);
    monitor.ledger().requested(id, name, quantity);
    long floor = monitor.products().newestVersion(name);
    long start = System.nanoTime();
    while (mayRetry.getAsBoolean()) {
      long attempt = System.nanoTime();
      switch (store.buy(name, quantity, key, requestTimeout)) {
        case StoreResult.Answered<toystore.protocol.api.Purchase>(var answer) -> {
          monitor.acknowledgements().add(start);
          ShortOrder order = new ShortOrder(answer.orderNumber(), name, quantity);
          monitor.ledger().acknowledged(id, order.number());
          monitor.orders().observed(order);
          // Any of the attempts, even the first, might have placed the order. So the product
          // version that the purchase created need only exceed the floor, which is the newest
          // version that any client had observed before the first attempt.
          long version = version(answer.productVersion());
          monitor.products().sold(name, floor, version);
          return new Purchase(key, order, version);
        }
        case StoreResult.Refused<?> refused when refused.status() == 409 -> {
          monitor.ledger().refused(id);
          monitor.outOfStock().increment();
          return null;
        }
        case StoreResult.Failed<?> failed -> {
          countOrReport("a purchase", attempt, failed);
          if (failed instanceof StoreResult.Refused<?> refused && !refused.temporary()) {
            return null;
          }
        }
      }
      Thread.sleep(RETRY_PAUSE);
    }
    return null;
  }

  /**
   * Repeats an earlier purchase with the same key. The store must return the same answer, and must
   * not place a second order.
   */
  private void repeat(Purchase purchase) throws InterruptedException {
    ShortOrder order = purchase.order;
    long start = System.nanoTime();
    switch (store.buy(order.name(), order.quantity(), purchase.key, requestTimeout)) {
      case StoreResult.Answered<toystore.protocol.api.Purchase>(var answer) -> {
        monitor.ledger().acknowledged(Uuids.fromIdempotencyKey(purchase.key), answer.orderNumber());
        if (!answer.replayed() || version(answer.productVersion()) != purchase.version) {
          monitor
              .violations()
              .add("the repetition of order " + order.number() + " was answered as if it were new");
        }
      }
      case StoreResult.Failed<?> failed ->
          countOrReport("a repetition of order " + order.number(), start, failed);
    }
  }

  /** Buys a product with a key that other clients use concurrently. */
  void buyWithSharedKey(String name, int quantity, String key) throws InterruptedException {
    long start = System.nanoTime();
    var _ = buy(name, quantity, key);
    monitor.problems().completed(start);
  }

  /**
   * Counts a failure that an injected fault can cause. Reports any other failure as a violation.
   */
  private void countOrReport(String what, long startNanos, StoreResult.Failed<?> failed) {
    switch (failed) {
      case StoreResult.Refused<?> refused -> {
        if (refused.temporary()) {
          monitor.unavailable().increment();
          monitor.problems().add(RequestProblems.Kind.UNAVAILABLE, startNanos);
        } else {
          monitor
              .violations()
              .add(what + " was answered with " + refused.status() + " " + refused.message());
        }
      }
      case StoreResult.Unanswered<?> _ -> {
        monitor.unanswered().increment();
        monitor.problems().add(RequestProblems.Kind.UNANSWERED, startNanos);
      }
    }
  }

  /** Returns the product version for the checkers, or -1 if the answer contains no version. */
  private static long version(@Nullable Long version) {
    return version == null ? -1 : version;
  }
}
