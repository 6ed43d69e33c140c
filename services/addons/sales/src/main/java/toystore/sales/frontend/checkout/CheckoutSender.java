package toystore.sales.frontend.checkout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.Forwarder;
import toystore.frontend.leader.ProvenWrite;
import toystore.frontend.leader.WriteSender;
import toystore.internal.id.OrderProof;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;
import toystore.node.overload.Cost;
import toystore.node.overload.KnownSizes;
import toystore.node.overload.MemoryBudget;
import toystore.node.overload.Visit;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.sales.message.SalesCalls;
import toystore.settings.StoreConfig;

/** Lets the order leader decide what the journal records: checkouts and cancellations. */
public final class CheckoutSender implements AutoCloseable {
  private static final Duration MAX_PAUSE = Duration.ofMillis(100);

  /** A request for which the leader had no room is taken to be this many times larger. */
  private static final int GROWTH = 8;

  private final LeaderClient orders;
  private final Duration timeout;
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> newCheckouts;

  /** A payment is confirmed even while the catalog is down, so it never waits behind a basket. */
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> logOnly;

  /**
   * Returns and late payments need the catalog, but do not wait behind the crowd of new baskets.
   */
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> followUps;

  /** The bytes that waiting requests may have. The queues limit only their number. */
  private final MemoryBudget memory = new MemoryBudget();

  /** What the requests to a checkout or with a key cost, as far as their answers have shown. */
  private final KnownSizes<Object> sizes = new KnownSizes<>();

  public CheckoutSender(LeaderClient orders, StoreConfig config) {
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    this.newCheckouts =
        new Forwarder<>("basket-batch", config.batch(), 1, MAX_PAUSE, new Batches(false));
    this.followUps =
        new Forwarder<>("release-batch", config.batch(), 1, MAX_PAUSE, new Batches(true));
    this.logOnly =
        new Forwarder<>("confirm-batch", config.batch(), 1, MAX_PAUSE, new Batches(true));
  }

  /** Returns the final answer, or throws like {@link Forwarder#decide}. */
  CheckoutAnswer decide(CheckoutRequest request) throws InterruptedException {
    return decide(request, null);
  }

  /** Like {@link #decide(CheckoutRequest)}, for a request that names an order. */
  CheckoutAnswer decide(CheckoutRequest request, @Nullable OrderProof proof)
      throws InterruptedException {
    int bytes = request.bytes();
    if (!memory.tryReserve(bytes)) {
      throw new OverloadedException("too many large baskets wait");
    }
    try {
      Deadline deadline = Visit.current().deadline(timeout);
      CheckoutAnswer answer = forward(request, proof, deadline);
      return answer instanceof CheckoutAnswer.Lapsed
              && request instanceof CheckoutRequest.Confirm confirm
          ? forward(new CheckoutRequest.Retake(confirm.checkout()), null, deadline)
          : answer;
    } finally {
      memory.release(bytes);
    }
  }

  private CheckoutAnswer forward(
      CheckoutRequest request, @Nullable OrderProof proof, Deadline deadline)
      throws InterruptedException {
    Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> lane =
        switch (request) {
          case CheckoutRequest.Create _, CheckoutRequest.Purchase _ -> newCheckouts;
          case CheckoutRequest.Confirm _, CheckoutRequest.Extend _ -> logOnly;
          case CheckoutRequest.Cancel cancel -> cancel.restock() ? followUps : logOnly;
          case CheckoutRequest.Release _, CheckoutRequest.Retake _, CheckoutRequest.Swap _ ->
              followUps;
        };
    return lane.decide(
        new ProvenWrite<>(request, proof),
        request instanceof CheckoutRequest.Keyed keyed ? keyed.keyId() : null,
        deadline);
  }

  /**
   * Sends each batch with one call. Only the leader knows the size of a checkout. A request for
   * which it has no room goes to the back of the queue as a larger one, and at last travels alone.
   */
  private final class Batches extends WriteSender<CheckoutRequest, CheckoutAnswer> {
    private final boolean servesOldest;

    Batches(boolean servesOldest) {
      this.servesOldest = servesOldest;
    }

    @Override
    public boolean servesOldest() {
      return servesOldest;
    }

    @Override
    public Cost cost(DeadlineItem<ProvenWrite<CheckoutRequest>> waiting) {
      return cost(waiting.item().request());
    }

    private Cost cost(CheckoutRequest request) {
      UUID subject =
          request instanceof CheckoutRequest.ToCheckout to
              ? to.checkout()
              : ((CheckoutRequest.Keyed) request).keyId();
      return new Cost(subject, Math.max(request.bytes(), sizes.of(subject)));
    }

    @Override
    protected @Nullable UUID repetitionId(CheckoutRequest request) {
      return request.repetitionId();
    }

    @Override
    protected List<CheckoutAnswer> call(
        List<CheckoutRequest> requests, @Nullable List<OrderProof> proofs, Deadline deadline)
        throws IOException {
      var batch = new CheckoutRequest.Batch(deadline.left().toMillis(), requests, proofs);
      List<CheckoutAnswer> answers =
          orders.ask(SalesCalls.CHECKOUT_REQUESTS.with(batch), deadline).answers();
      Set<Cost> tooLow = new HashSet<>();
      List<CheckoutRow> seen = new ArrayList<>();
      for (int i = 0; i < answers.size(); i++) {
        if (answers.get(i) instanceof CheckoutAnswer.NoRoom) {
          tooLow.add(cost(requests.get(i)));
        } else if (answers.get(i) instanceof CheckoutAnswer.Done done) {
          seen.add(done.checkout());
        }
      }
      tooLow.forEach(
          cost -> sizes.assume(cost.subject(), Math.min(GROWTH * cost.bytes(), ByteBudget.BYTES)));
      seen.forEach(checkout -> sizes.measured(checkout.id(), checkout.bytes()));
      return answers;
    }
  }

  @Override
  public void close() {
    newCheckouts.close();
    logOnly.close();
    followUps.close();
  }
}
