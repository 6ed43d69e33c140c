package toystore.order.purchase;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.PlacedOrder;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.node.metrics.PurchaseStages;
import toystore.order.log.OrderNumbering;
import toystore.order.log.leader.BatchDecider;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.table.OrderLookup;

/**
 * Decides purchases while this replica is the leader: it asks the catalog for holds, and proposes
 * the orders to the Raft log. The step numbers in the comments refer to
 * docs/internals/design/purchase.md.
 *
 * <p>If a step fails, the purchase stays undecided. The catalog later asks whether an order refers
 * to the hold. A client that got no answer can find its order, if there is one, by the order id.
 */
public final class PurchaseService
    implements BatchDecider<PurchaseRequest, PurchaseRequest.Answer> {
  private static final System.Logger LOG = System.getLogger(PurchaseService.class.getName());

  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

  /**
   * The largest number of times that the pause between attempts doubles. The longest pause is 320
   * ms.
   */
  private static final int MAX_DOUBLINGS = 6;

  /**
   * The answer when the stock is short only because other undecided purchases hold units. The front
   * end retries the purchase. The leader does not retry it, because that would delay the other
   * answers of the batch.
   */
  private static final PurchaseRequest.Answer CONTENDED =
      new PurchaseRequest.Undecided("purchases in progress hold the last units");

  private static final PurchaseRequest.Answer STOPPED =
      new PurchaseRequest.OutOfStock(0, new CheckoutAnswer.Failed(WentBack.REFUSAL).toPurchase());

  private final OrderLookup orders;
  private final OrderProposer proposer;
  private final HoldClient catalog;
  private final BasketPurchases baskets;
  private final OrderPlacement placement;
  private final Timer holdTime;
  private final PendingPurchases pendingPurchases = new PendingPurchases();

  public PurchaseService(
      OrderLookup orders,
      OrderProposer proposer,
      HoldClient catalog,
      BatchDecider<CheckoutRequest, CheckoutAnswer> baskets,
      MeterRegistry metrics) {
    this.baskets = new BasketPurchases(baskets);
    this.orders = orders;
    this.proposer = proposer;
    this.catalog = catalog;
    this.holdTime = new PurchaseStages(metrics).hold();
    this.placement = new OrderPlacement(proposer, catalog, pendingPurchases, metrics);
  }

  /**
   * Decides a batch of purchases.
   *
   * @return one answer for each purchase, in order; each is final, except {@link
   *     PurchaseRequest.Undecided}
   */
  @Override
  public List<PurchaseRequest.Answer> decide(List<PurchaseRequest> batch, Deadline deadline) {
    Map<UUID, PlacedOrder> existing = existing(batch);
    List<CompletableFuture<PurchaseRequest.Answer>> answers = new ArrayList<>(batch.size());
    List<PendingPurchase> started = new ArrayList<>();
    for (PurchaseRequest purchase : batch) {
      PlacedOrder row = existing.get(purchase.orderId());
      answers.add(
          row != null
              ? CompletableFuture.completedFuture(OrderNumbering.replay(row, purchase))
              : pendingPurchases.joinOrStart(purchase, started));
    }
    decideStarted(started, deadline);
    return answers.stream().map(answer -> answerBy(deadline, answer)).toList();
  }

  private Map<UUID, PlacedOrder> existing(List<PurchaseRequest> purchases) {
    return orders.existing(purchases.stream().map(PurchaseRequest::orderId).distinct().toList());
  }

  private static PurchaseRequest.Answer answerBy(
      Deadline deadline, CompletableFuture<PurchaseRequest.Answer> answer) {
    return AwaitedResult.await(answer, deadline)
            instanceof AwaitedResult.Value<PurchaseRequest.Answer> result
        ? result.value()
        : new PurchaseRequest.Undecided(AwaitedResult.DEADLINE_PASSED);
  }

  /**
   * Decides the given purchases. The caller ensures that no other thread is deciding them. Each
   * purchase gets an answer, even on failure.
   */
  private void decideStarted(List<PendingPurchase> started, Deadline deadline) {
    PurchaseRequest.Answer defaultAnswer =
        new PurchaseRequest.Undecided(AwaitedResult.DEADLINE_PASSED);
    try {
      List<PendingPurchase> open = started;
      for (int tries = 0; !open.isEmpty() && !deadline.passed(); tries++) {
        pauseBefore(tries, deadline);
        open = attempt(open, deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      defaultAnswer = new PurchaseRequest.Undecided("this replica is stopping");
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "purchases were not decided", e);
      defaultAnswer = new PurchaseRequest.Undecided(FailureText.reason(e));
    } finally {
      for (PendingPurchase pending : started) {
        if (!pending.outlivesRequest()) {
          pendingPurchases.end(pending, defaultAnswer);
        }
      }
    }
  }

  /**
   * Pauses before the third and each later attempt, so that attempts that fail again and again do
   * not keep a processor busy.
   *
   * <p>The second attempt starts at once, because it is likely to succeed. Each hold id contains
   * this leader's estimate of the catalog's log time, and the catalog rejects an id that seems too
   * old. The first attempt may have failed only for that reason, and the catalog's answer has
   * corrected the estimate.
   */
  private static void pauseBefore(int tries, Deadline deadline) throws InterruptedException {
    if (tries > 1) {
      deadline.pause(FIRST_PAUSE.multipliedBy(1L << Math.min(tries - 2, MAX_DOUBLINGS)));
    }
  }

  /**
   * Makes one attempt at a batch of purchases (steps 3 to 6).
   *
   * @return the purchases whose hold was released (step 5); they need another attempt with a new
   *     hold
   */
  private List<PendingPurchase> attempt(List<PendingPurchase> open, Deadline deadline) {
    if (proposer.stopsSales()) {
      open.forEach(pending -> pending.answer().complete(STOPPED));
      return List.of();
    }
    try {
      catalog.learnCatalogTime(deadline);
    } catch (IOException | RuntimeException e) {
      PurchaseRequest.Undecided undecided = new AwaitedResult.Failure<>(e).undecided();
      open.forEach(pending -> pending.answer().complete(undecided));
      return List.of();
    }
    // Read the log time before requesting the holds, and include it in each proposed purchase. A
    // hold that must not be used gets a tombstone, but old tombstones are deleted eventually. A
    // tombstone for one of these holds cannot be older than askedAtMs. So if the replicas have
    // already deleted tombstones as recent as askedAtMs, they cannot tell whether the hold had a
    // tombstone, and they reject the purchase.
    long askedAtMs = proposer.reachedTimeMs();
    List<Hold> holds = open.stream().map(pending -> newHold(pending.purchase())).toList();
    long begun = System.nanoTime();
    List<CompletableFuture<Hold.Answer>> answers = catalog.holdAll(holds, deadline);
    List<PurchaseWithHold> held = new ArrayList<>(open.size());
    List<PendingPurchase> again = new ArrayList<>();
    List<PendingPurchase> asBaskets = new ArrayList<>();
    Map<PendingPurchase, PurchaseRequest.Answer> refused = new LinkedHashMap<>();
    for (int i = 0; i < open.size(); i++) {
      PendingPurchase pending = open.get(i);
      switch (AwaitedResult.await(answers.get(i), deadline)) {
        case AwaitedResult.Failure<Hold.Answer> failure ->
            pending.answer().complete(failure.undecided());
        case AwaitedResult.Value<Hold.Answer>(Hold.Granted granted) ->
            held.add(new PurchaseWithHold(pending, holds.get(i).holdId(), granted));
        case AwaitedResult.Value<Hold.Answer>(Hold.AlreadyEnded over) -> again.add(pending);
        case AwaitedResult.Value<Hold.Answer>(Hold.InsufficientStock notEnough)
            when notEnough.contended() ->
            pending.answer().complete(CONTENDED);
        case AwaitedResult.Value<Hold.Answer>(Hold.InsufficientStock notEnough) ->
            refused.put(pending, new PurchaseRequest.OutOfStock(notEnough.left(), null));
        case AwaitedResult.Value<Hold.Answer>(Hold.NeedsCustomer _) ->
            refused.put(pending, new PurchaseRequest.NeedsCustomer());
        case AwaitedResult.Value<Hold.Answer>(Hold.NeedsBasket _) -> asBaskets.add(pending);
        case AwaitedResult.Value<Hold.Answer>(Hold.NoSuchProduct unknown) ->
            refused.put(pending, new PurchaseRequest.UnknownProduct());
      }
    }
    holdTime.record(System.nanoTime() - begun, NANOSECONDS);
    placement.place(held, askedAtMs, again, deadline);
    buyAsBaskets(asBaskets, refused, deadline);
    refuse(refused, deadline);
    // Do not retry a purchase whose order id is outdated. That happens when the store switches from
    // ids that depend only on the idempotency key to ids that also depend on the client's name. The
    // purchase stays undecided, so the front end repeats it, and ClientKeys then gives it an id of
    // the new kind.
    again.removeIf(pending -> proposer.isOutdated(pending.purchase().orderId()));
    return Collections.unmodifiableList(again);
  }

  private void buyAsBaskets(
      List<PendingPurchase> open,
      Map<PendingPurchase, PurchaseRequest.Answer> refused,
      Deadline deadline) {
    if (open.isEmpty()) {
      return;
    }
    List<PurchaseRequest.Answer> answers =
        baskets.buy(open.stream().map(PendingPurchase::purchase).toList(), deadline);
    for (int i = 0; i < open.size(); i++) {
      PurchaseRequest.Answer answer = answers.get(i);
      if (answer instanceof PurchaseRequest.Placed || answer instanceof PurchaseRequest.Undecided) {
        open.get(i).answer().complete(answer);
      } else {
        refused.put(open.get(i), answer);
      }
    }
  }

  private Hold newHold(PurchaseRequest purchase) {
    return new Hold(catalog.newHoldId(), purchase.name(), purchase.quantity(), purchase.orderId());
  }

  /**
   * Refuses the purchases for which the catalog granted no hold.
   *
   * <p>A refusal is final, so no earlier attempt of the same purchase may become an order
   * afterwards. But an earlier attempt, whose client has stopped waiting, may have been proposed to
   * the Raft log and not yet applied. This method therefore waits until all proposed entries are
   * decided, and then looks for the order once more.
   *
   * <p>This leader cannot be running a second attempt at the same time, because a request with the
   * same order id waits for the pending purchase instead of starting its own.
   */
  private void refuse(Map<PendingPurchase, PurchaseRequest.Answer> refused, Deadline deadline) {
    if (refused.isEmpty()) {
      return;
    }
    try {
      proposer.awaitEarlierEntries(deadline.left());
    } catch (Exception e) {
      refused
          .keySet()
          .forEach(
              pending -> pending.answer().complete(new AwaitedResult.Failure<>(e).undecided()));
      return;
    }
    Map<UUID, PlacedOrder> existing =
        existing(refused.keySet().stream().map(PendingPurchase::purchase).toList());
    refused.forEach((pending, answer) -> {
      PlacedOrder row = existing.get(pending.purchase().orderId());
      pending
          .answer()
          .complete(row == null ? answer : OrderNumbering.replay(row, pending.purchase()));
    });
  }
}
