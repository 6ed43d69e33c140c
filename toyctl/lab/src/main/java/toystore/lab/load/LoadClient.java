package toystore.lab.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.PurchaseOutcome;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.http.ShortOrder;
import toystore.internal.http.ShortProduct;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ShortViews;

/**
 * A client that repeatedly queries a random product. If the product is in stock, the client buys it
 * with a given probability. At the end, the client reads each of its orders and compares the order
 * with the acknowledged purchase.
 *
 * <p>The client obeys {@code Retry-After}, and gives up a request at a deadline. It is modelled on
 * the client of the reference system, an earlier toy store whose answers this store must reproduce.
 * The package {@code toystore.lab.recorded} repeats an experiment that was recorded with that
 * system.
 */
public final class LoadClient {
  private static final int MAX_QUANTITY = 5;

  private final Transport store;
  private final LoadStatistics statistics;
  private final List<String> names;
  private final double buyProbability;
  private final Duration timeout;
  private final Random random;
  private final Consumer<String> trace;
  private final List<ShortOrder> acknowledged = new ArrayList<>();
  private @Nullable String firstError;

  public LoadClient(
      Transport store,
      LoadStatistics statistics,
      List<String> names,
      double buyProbability,
      Duration timeout,
      Random random,
      Consumer<String> trace) {
    this.trace = trace;
    this.store = store;
    this.statistics = statistics;
    this.names = List.copyOf(names);
    this.buyProbability = buyProbability;
    this.timeout = timeout;
    this.random = random;
  }

  /**
   * Queries and buys products while {@code shouldContinue} is true, and then checks the
   * acknowledged orders while {@code shouldCheck} is true.
   *
   * @return the first error, or null if no error occurred
   */
  public @Nullable String run(BooleanSupplier shouldContinue, BooleanSupplier shouldCheck)
      throws InterruptedException {
    while (shouldContinue.getAsBoolean()) {
      step();
    }
    for (ShortOrder order : acknowledged) {
      if (!shouldCheck.getAsBoolean()) {
        break;
      }
      check(order);
    }
    return firstError;
  }

  private void step() throws InterruptedException {
    String name = names.get(random.nextInt(names.size()));
    // Draw all random numbers before the query, even those that may go unused. The client's choices
    // then depend only on the seed, and not on the answers of the store.
    boolean wantsToBuy = random.nextDouble() < buyProbability;
    int drawn = random.nextInt(MAX_QUANTITY);
    ShortProduct product = query(name);
    if (product != null && wantsToBuy && product.quantity() > 0) {
      buy(name, 1 + (int) (drawn % Math.min(product.quantity(), MAX_QUANTITY)));
    }
  }

  private @Nullable ShortProduct query(String name) throws InterruptedException {
    statistics.queries.increment();
    long start = System.nanoTime();
    StoreResult<ShortViews.ProductWithVersion> result =
        store.readWithFailover(left -> ShortViews.product(store, name, left), timeout);
    statistics.recordQuery(since(start));
    return switch (result) {
      case StoreResult.Answered<ShortViews.ProductWithVersion>(var answer) -> {
        ShortProduct product = answer.product();
        if (!product.name().equals(name)) {
          error("asked for " + name + ", but the answer is about " + product.name());
          yield null;
        }
        trace.accept("queried " + name + ": " + product.quantity() + " left");
        yield product;
      }
      case StoreResult.Failed<ShortViews.ProductWithVersion> failed -> {
        error("product " + name + ": " + ErrorText.reason(failed));
        yield null;
      }
    };
  }

  private void buy(String name, int quantity) throws InterruptedException {
    String key = UUID.randomUUID().toString();
    long start = System.nanoTime();
    // The client also retries while no front end accepts connections, because a front end might
    // start before the deadline.
    PurchaseOutcome outcome =
        store.buyUntilDecided(name, quantity, key, Map.of(), timeout, () -> true);
    statistics.recordPurchase(since(start));
    switch (outcome) {
      case PurchaseOutcome.Placed placed -> {
        statistics.orders.increment();
        statistics.retries.add(placed.attempts() - 1L);
        acknowledged.add(new ShortOrder(placed.purchase().orderNumber(), name, quantity));
        trace.accept("placed " + inWords(acknowledged.getLast()));
      }
      case PurchaseOutcome.Failed(StoreResult.Refused<?> refused) when refused.status() == 409 ->
          outOfStock(name, quantity);
      case PurchaseOutcome.Undecided(StoreResult.Refused<?> refused) when refused.status() == 409 ->
          outOfStock(name, quantity);
      case PurchaseOutcome.Failed(var failure) -> error("buy: " + ErrorText.reason(failure));
      case PurchaseOutcome.Undecided(var last) ->
          error(
              "buy: no answer in time ("
                  + ErrorText.reason(last)
                  + "); the purchase may still happen");
    }
  }

  private void outOfStock(String name, int quantity) {
    statistics.outOfStock.increment();
    trace.accept("could not buy " + quantity + " " + name + ": out of stock");
  }

  private void check(ShortOrder order) throws InterruptedException {
    long start = System.nanoTime();
    StoreResult<ShortOrder> result =
        store.readWithFailover(left -> ShortViews.order(store, order.number(), left), timeout);
    statistics.recordOrderQuery(since(start));
    switch (result) {
      case StoreResult.Answered<ShortOrder>(ShortOrder found) -> {
        if (found.equals(order)) {
          statistics.verified.increment();
          trace.accept("checked " + inWords(order) + ", as acknowledged");
        } else {
          mismatch("the store acknowledged " + inWords(order) + ", but returned " + inWords(found));
        }
      }
      case StoreResult.Refused<ShortOrder> refused when refused.status() == 404 ->
          mismatch("the store acknowledged " + inWords(order) + ", but this order does not exist");
      case StoreResult.Failed<ShortOrder> failed ->
          error("order " + order.number() + ": " + ErrorText.reason(failed));
    }
  }

  private static String inWords(ShortOrder order) {
    return "order " + order.number() + ": " + order.quantity() + " " + order.name();
  }

  private void mismatch(String error) {
    statistics.mismatches.increment();
    keepFirst(error);
  }

  private void error(String error) {
    statistics.errors.increment();
    keepFirst(error);
  }

  private void keepFirst(String error) {
    trace.accept("error: " + error);
    if (firstError == null) {
      firstError = error;
    }
  }

  private static Duration since(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
