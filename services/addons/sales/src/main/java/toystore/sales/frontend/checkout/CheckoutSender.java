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
import toystore.node.overload.ConnectionState;
import toystore.node.overload.Cost;
import toystore.node.overload.KnownSizes;
import toystore.node.overload.MemoryBudget;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.sales.message.SalesCalls;
import toystore.settings.StoreConfig;

/**
 * Forwards requests about checkouts and cancellations to the order leader, which decides them. The
 * requests wait in three separate queues, and are sent in batches.
 */
public final class CheckoutSender implements AutoCloseable {
  private static final Duration MAX_PAUSE = Duration.ofMillis(100);

  /**
   * The factor by which a request's size estimate (see {@link #sizes}) is raised if it was too low.
   * An estimate was too low if the leader returns the request undecided, because the request did
   * not fit into the leader's size limit for a batch.
   */
  private static final int GROWTH = 8;

  private final LeaderClient orders;
  private final Duration timeout;
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> newCheckouts;

  /**
   * The queue for requests that need only the order log, such as confirms. A confirm must succeed
   * even while the catalog is down. So it must never wait behind a new basket, which needs the
   * catalog.
   */
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> logOnly;

  /**
   * The queue for requests that return units to the stock, and for confirms of expired checkouts.
   * They need the catalog, but must not wait behind a crowd of new baskets.
   */
  private final Forwarder<ProvenWrite<CheckoutRequest>, CheckoutAnswer> followUps;

  /** Limits the total bytes of the waiting requests. The queues limit only their number. */
  private final MemoryBudget memory = new MemoryBudget();

  /**
   * The estimated size of requests in bytes, by checkout id or idempotency key. This size includes
   * the checkout to which a request refers. Only the leader has that checkout, so the estimates
   * come from the leader's earlier answers.
   */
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

  /**
   * Sends the request to the leader and returns its final answer. Throws the same exceptions as
   * {@link Forwarder#decide}.
   */
  CheckoutAnswer decide(CheckoutRequest request) throws InterruptedException {
    return decide(request, null);
  }

  /**
   * Like {@link #decide(CheckoutRequest)}, but also sends the client's proof of the order that the
   * request refers to, if there is a proof.
   */
  CheckoutAnswer decide(CheckoutRequest request, @Nullable OrderProof proof)
      throws InterruptedException {
    int bytes = request.bytes();
    if (!memory.tryReserve(bytes)) {
      throw new OverloadedException("too many large baskets wait");
    }
    try {
      Deadline deadline = ConnectionState.current().deadline(timeout);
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
          case CheckoutRequest.Release _, CheckoutRequest.Retake _, CheckoutRequest.Exchange _ ->
              followUps;
        };
    return lane.decide(
        new ProvenWrite<>(request, proof),
        request instanceof CheckoutRequest.Keyed keyed ? keyed.keyId() : null,
        deadline);
  }

  /**
   * Sends each batch to the leader in one call.
   *
   * <p>A small request can refer to a large checkout, and only the leader knows that checkout's
   * size. If a request exceeds the leader's size limit for the batch, the leader returns it
   * undecided. The request then goes to the back of the queue with a larger size estimate. If that
   * keeps happening, the request is finally sent in a batch of its own.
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
