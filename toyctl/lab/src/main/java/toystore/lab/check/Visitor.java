package toystore.lab.check;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Purchase;

/**
 * A {@link Shopper} who buys tickets of a {@link Venue} and can wait in its queue. The visitor
 * learns of its turn from the feed, as a real shop would.
 */
public record Visitor(Shopper shopper, PoolLedger ledger) {
  private static final Duration OVERDUE_CHECK = Duration.ofSeconds(20);

  /**
   * Sends a basket. Returns the reserved or waiting checkout, or null if the store refuses the
   * basket.
   */
  public @Nullable Checkout enter(Basket basket) throws InterruptedException {
    ledger.requested(basket);
    Checkout checkout = shopper.reserve(basket, ledger::refused);
    if (checkout != null) {
      ledger.told(checkout);
    }
    return checkout;
  }

  /** Reads a checkout from the store, so that the ledger can check its position in the queue. */
  public void readQueuePosition(Checkout checkout) throws InterruptedException {
    ledger.told(shopper.sales().checkout(checkout.id()));
  }

  /**
   * Waits until the checkout leaves the queue, and returns the checkout in its new state. Returns
   * the given checkout unchanged if it is not waiting, or if the time limit passes first.
   */
  Checkout waitAtMost(Checkout checkout, Duration time) throws InterruptedException {
    if (checkout.state() != Checkout.State.WAITING) {
      return checkout;
    }
    try {
      return ledger.afterWaiting(checkout).get(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return checkout;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Waits for the turn of a checkout. Returns the reserved checkout, or null if the checkout gets
   * no turn.
   */
  public @Nullable Checkout awaitTurn(Checkout checkout) throws InterruptedException {
    Checkout now = checkout;
    // Give up if the checkout is still waiting long after the sale has closed. The final check of
    // the CheckoutLedger reports such a checkout as a violation.
    while (now.state() == Checkout.State.WAITING && !ledger.isOverdue(checkout)) {
      now = waitAtMost(checkout, OVERDUE_CHECK);
    }
    return now.state() == Checkout.State.RESERVED ? now : null;
  }

  /**
   * Records in the ledger that the checkout is still unpaid, and then calls {@link Shopper#finish}.
   * No confirm may have been sent for the checkout yet.
   */
  public void finish(Checkout checkout, Shopper.Fate fate, Duration think)
      throws InterruptedException {
    ledger.unpaid(checkout);
    shopper.finish(checkout, fate, think);
  }

  /**
   * Sends a purchase, which buys the line without a checkout. The purchase is anonymous if {@code
   * customer} is null.
   */
  void buy(Transport store, Basket.Line line, @Nullable String customer, String key)
      throws InterruptedException {
    int period = ledger.period();
    if (customer != null) {
      try {
        ledger.bought(
            new ToyStore(store, CheckoutChecker.TIME_LIMIT, true)
                .buyFor(customer, line.name(), line.quantity(), key)
                .orderNumber(),
            line,
            period);
      } catch (StoreException e) {
        if (e.status() != 409) {
          throw e;
        }
      }
      return;
    }
    switch (store.sendUntilAnswered(
        left -> store.buy(line.name(), line.quantity(), key, left),
        CheckoutChecker.TIME_LIMIT,
        true)) {
      case StoreResult.Answered<Purchase>(var purchase) ->
          ledger.bought(purchase.orderNumber(), line, period);
      case StoreResult.Refused<?> refused when refused.status() == 409 -> {}
      case StoreResult.Failed<?> failed ->
          throw new IllegalStateException("a purchase of " + line.name() + " failed: " + failed);
    }
  }
}
