package toystore.lab.check;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refusal;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.StoreCalls;

/**
 * A simulated buyer who takes a basket from its reservation to its final state, and records every
 * answer of the store in a {@link CheckoutLedger}.
 */
public record Shopper(Sales sales, CheckoutLedger ledger) {
  /**
   * The time after which the client library gives up an attempt and repeats the request at another
   * front end. A refusal that arrives after this time is not conclusive, because the first attempt
   * may still be in progress and take effect.
   */
  static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

  /** What a shopper does with a reservation. */
  public enum Fate {
    PAYS,
    /**
     * The shopper confirms at about the time when the reservation expires, and asks the store to
     * take the units again if it has expired.
     */
    PAYS_LATE,
    EXTENDS_AND_PAYS,
    IS_REFUNDED,
    RELEASES,
    WALKS_AWAY,
    /** A confirm and a release are sent at the same time. */
    RACES;

    public static Fate any(Random random) {
      return List.of(values()).get(random.nextInt(values().length));
    }
  }

  /**
   * Creates a checkout for the basket, with the basket's reference as the idempotency key. Returns
   * null if the store refuses the basket.
   */
  public @Nullable Checkout reserve(Basket basket, Consumer<Refusal.Reason> onRefusal)
      throws InterruptedException {
    ledger.requested(basket);
    Deadline firstRequest = Deadline.in(ATTEMPT_TIMEOUT);
    try {
      Checkout checkout = sales.create(basket, requireNonNull(basket.reference()));
      ledger.told(checkout);
      return checkout;
    } catch (StoreException e) {
      onRefusal.accept(refusal(e).reason());
      if (!firstRequest.passed()) {
        ledger.refused(basket);
      }
      return null;
    }
  }

  /**
   * Pays for a checkout, releases it or abandons it, as {@code fate} specifies.
   *
   * @param think the shopper's pause between two steps
   */
  public void finish(Checkout checkout, Fate fate, Duration think) throws InterruptedException {
    String id = checkout.id();
    long seconds = requireNonNullElse(checkout.expiresIn(), 0L);
    Thread.sleep(
        fate == Fate.PAYS_LATE ? think.plusMillis(Math.max(0, 1000 * seconds - 50)) : think);
    switch (fate) {
      case PAYS, PAYS_LATE -> {
        // Confirm twice, as in a real shop, where both the browser and the payment provider trigger
        // a confirm.
        end(checkout, store -> store.confirm(id, fate == Fate.PAYS_LATE));
        end(checkout, store -> store.confirm(id, true));
      }
      case EXTENDS_AND_PAYS -> {
        extend(checkout, (int) seconds + 2);
        Thread.sleep(think.plusSeconds(seconds));
        end(checkout, store -> store.confirm(id, false));
      }
      case IS_REFUNDED -> {
        Checkout paid = end(checkout, store -> store.confirm(id, false));
        if (paid != null) {
          Thread.sleep(think);
          Checkout.Line line = paid.lines().getFirst();
          ledger.toldCancelled(
              paid,
              sales.cancel(
                  requireNonNull(line.orderNumber()),
                  line.proof(),
                  Math.ceilDiv(line.quantity(), 2),
                  true,
                  id,
                  id));
        }
      }
      case RELEASES -> end(checkout, store -> store.release(id));
      case WALKS_AWAY -> {}
      case RACES -> {
        var _ =
            ParallelTasks.forEach(
                List.of(true, false),
                pays ->
                    end(checkout, store -> pays ? store.confirm(id, true) : store.release(id))
                        != null);
      }
    }
  }

  private void extend(Checkout checkout, int seconds) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    try {
      ledger.told(sales.extend(checkout.id(), seconds, checkout.id()));
      ledger.extended(checkout, deadlineNanos);
    } catch (StoreException e) {
      var _ = refusal(e);
    }
  }

  private @Nullable Checkout end(Checkout checkout, StoreCalls.SalesCall<Checkout> request)
      throws InterruptedException {
    try {
      Checkout ended = request.on(sales);
      ledger.told(ended);
      return ended;
    } catch (StoreException e) {
      ledger.toldEnd(checkout, Checkout.State.valueOf(refusal(e).reason().name()));
      return null;
    }
  }

  /**
   * Returns the store's refusal that the exception contains, or rethrows the exception if it
   * contains no refusal. The rethrown exception is reported as a violation. The client retries each
   * request for longer than any injected fault lasts, so a correct store always ends up accepting
   * or refusing the request.
   */
  static Refusal refusal(StoreException e) {
    Refusal refusal = e.refusal();
    if (refusal != null) {
      return refusal;
    }
    throw e;
  }
}
