package toystore.catalog;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.order.OrdersSince;

/**
 * Remembers, while this catalog leads, which orders its stock accounts for. The stock <em>accounts
 * for</em> an order if it counts the units of this order as sold.
 *
 * <p>The order leader reports new orders to the catalog almost in the sequence of their numbers. So
 * this class needs to keep only two things: the number {@link #below}, below which the stock
 * accounts for every order, and the few accounted orders that were reported early and have higher
 * numbers.
 */
final class AccountedOrders {
  /**
   * The maximum size of {@link #afterGap}, the set of accounted orders whose numbers are higher
   * than that of an order that has not been reported yet. If the set grows larger, its highest
   * numbers are dropped. {@link OrderComparison#closeGaps} later fetches the dropped orders from
   * the order leader and compares them with the stock.
   */
  static final int MAX_AFTER_GAP = 100_000;

  private final NavigableSet<Long> afterGap = new TreeSet<>();
  private long below;

  /**
   * Completes when the catalog, after it began to lead, has compared its stock with the order log.
   */
  private CompletableFuture<Void> compared = new CompletableFuture<>();

  /**
   * Begins a comparison of the stock with the order log. Until it is complete, the catalog grants
   * no holds.
   *
   * @param accountedBelow the stock accounts for all orders with numbers below this value
   * @return the future that the caller completes when the comparison is done
   */
  synchronized CompletableFuture<Void> begin(long accountedBelow) {
    compared.completeExceptionally(new IllegalStateException("another comparison began"));
    compared = new CompletableFuture<>();
    afterGap.clear();
    below = accountedBelow;
    return compared;
  }

  /** The order number below which the stock accounts for all orders. */
  synchronized long below() {
    return below;
  }

  /** Notes that the stock accounts for all orders with numbers below this one. */
  synchronized void accountedBelow(long number) {
    below = Math.max(below, number);
    afterGap.headSet(below).clear();
    advance();
  }

  /** Forgets all orders from this number on, because the order log does not contain them. */
  synchronized void forgetFrom(long number) {
    below = number;
    afterGap.clear();
  }

  /**
   * Records that the stock accounts for the orders of these settled holds. A hold is settled when
   * an order has bought its units.
   *
   * @param unknown the ids of those holds that the catalog never made. The stock does not account
   *     for their orders, so they are skipped
   */
  synchronized void settled(List<Hold.Settled> holds, Set<UUID> unknown) {
    for (Hold.Settled hold : holds) {
      if (hold.orderNumber() >= below && !unknown.contains(hold.holdId())) {
        afterGap.add(hold.orderNumber());
      }
    }
    advance();
    while (afterGap.size() > MAX_AFTER_GAP) {
      afterGap.pollLast();
    }
  }

  private void advance() {
    while (!afterGap.isEmpty() && afterGap.first() == below) {
      afterGap.pollFirst();
      below++;
    }
  }

  /** Returns the given sales, except those that the stock is known to account for. */
  synchronized List<OrdersSince.Sale> missing(Collection<OrdersSince.Sale> sales) {
    return sales.stream()
        .filter(sale -> sale.number() >= below && !afterGap.contains(sale.number()))
        .toList();
  }

  /** Whether the stock was compared with the order log in the current leadership. */
  synchronized boolean isCompared() {
    return compared.isDone() && !compared.isCompletedExceptionally();
  }

  /**
   * Waits until the stock was compared with the order log.
   *
   * @throws ApiException with status 503 if the comparison is not complete within the timeout
   */
  void awaitCompared(Duration timeout) throws InterruptedException {
    CompletableFuture<Void> current;
    synchronized (this) {
      current = compared;
    }
    try {
      current.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new ApiException(
          503, "the catalog has not yet compared its stock with the order log", e);
    }
  }
}
