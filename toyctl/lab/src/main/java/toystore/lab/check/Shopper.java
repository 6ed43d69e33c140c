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

/** Takes one basket from its reservation to its end, and tells a ledger every answer. */
public record Shopper(Sales sales, CheckoutLedger ledger) {
  /**
   * After this time, the client repeats a request at another front end. A refusal there says
   * nothing about the first request, which may still be in progress.
   */
  static final Duration FIRST_REQUEST = Duration.ofSeconds(3);

  /** What a shopper does with a reservation. */
  public enum Fate {
    PAYS,
    /** The payment arrives around the deadline, and asks to retry. */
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

  /** Returns null if the store refuses the basket, whose reference is also its key. */
  public @Nullable Checkout reserve(Basket basket, Consumer<Refusal.Reason> onRefusal)
      throws InterruptedException {
    ledger.requested(basket);
    Deadline firstRequest = Deadline.in(FIRST_REQUEST);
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
   * Ends a checkout.
   *
   * @param think the time between two steps
   */
  public void finish(Checkout checkout, Fate fate, Duration think) throws InterruptedException {
    String id = checkout.id();
    long seconds = requireNonNullElse(checkout.expiresIn(), 0L);
    Thread.sleep(
        fate == Fate.PAYS_LATE ? think.plusMillis(Math.max(0, 1000 * seconds - 50)) : think);
    switch (fate) {
      case PAYS, PAYS_LATE -> {
        // The browser and the payment provider both confirm.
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
   * Any other failure than a refusal breaks a promise, because each request is repeated for long.
   */
  static Refusal refusal(StoreException e) {
    Refusal refusal = e.refusal();
    if (refusal != null) {
      return refusal;
    }
    throw e;
  }
}
