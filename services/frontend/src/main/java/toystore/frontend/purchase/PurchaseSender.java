package toystore.frontend.purchase;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.Attempt;
import toystore.frontend.leader.Forwarder;
import toystore.frontend.leader.ProvenWrite;
import toystore.frontend.leader.WriteSender;
import toystore.internal.call.OrderCalls;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.time.Deadline;
import toystore.node.metrics.BatchSizes;
import toystore.node.metrics.PurchaseStages;
import toystore.node.overload.ConnectionState;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.settings.StoreConfig;

/**
 * Sends purchases without a customer id to the order leader, in batches, and waits for its
 * decision.
 */
public final class PurchaseSender implements AutoCloseable {
  private static final int LANES = 2;
  private static final Duration MAX_PAUSE = Duration.ofMillis(10);

  private final LeaderClient orders;
  private final Duration timeout;
  private final DistributionSummary batchSizes;
  private final Timer queueTime;
  private final Timer leaderTime;
  private final Forwarder<ProvenWrite<PurchaseRequest>, PurchaseRequest.Answer> forwarder;

  public PurchaseSender(LeaderClient orders, StoreConfig config, MeterRegistry metrics) {
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    this.batchSizes = BatchSizes.of(metrics, "purchases");
    PurchaseStages stages = new PurchaseStages(metrics);
    this.queueTime = stages.queue();
    this.leaderTime = stages.leader();
    this.forwarder =
        new Forwarder<>("purchase-batch", config.batch(), LANES, MAX_PAUSE, new Batches());
  }

  /** Returns the leader's final answer. Throws the same exceptions as {@link Forwarder#decide}. */
  PurchaseRequest.Answer buy(PurchaseRequest purchase) throws InterruptedException {
    return forwarder.decide(
        new ProvenWrite<>(purchase, null),
        purchase.orderId(),
        ConnectionState.current().deadline(timeout));
  }

  /**
   * Sends batches of purchases. It prefers large batches, because a batch of any size costs one
   * call and one fsync at the catalog and at each order replica.
   */
  private final class Batches extends WriteSender<PurchaseRequest, PurchaseRequest.Answer> {
    @Override
    public List<Attempt<PurchaseRequest.Answer>> send(
        List<DeadlineItem<ProvenWrite<PurchaseRequest>>> batch) throws IOException {
      batchSizes.record(batch.size());
      long begun = System.nanoTime();
      // Record how long the oldest purchase has waited. All purchases have the same time limit, so
      // the wait is that limit minus the time left until the deadline.
      long leastLeft =
          batch.stream().mapToLong(each -> each.deadline().nanoTime() - begun).min().orElseThrow();
      queueTime.record(timeout.toNanos() - leastLeft, NANOSECONDS);
      List<Attempt<PurchaseRequest.Answer>> attempts = super.send(batch);
      leaderTime.record(System.nanoTime() - begun, NANOSECONDS);
      return attempts;
    }

    @Override
    protected List<PurchaseRequest.Answer> call(
        List<PurchaseRequest> purchases, @Nullable List<OrderProof> proofs, Deadline deadline)
        throws IOException {
      var batch = new PurchaseRequest.Batch(deadline.left().toMillis(), purchases);
      return orders.ask(OrderCalls.PURCHASES.with(batch), deadline).answers();
    }

    @Override
    protected @Nullable UUID repetitionId(PurchaseRequest purchase) {
      return KeyIds.ofPurchase(purchase);
    }

    @Override
    public boolean prefersLargeBatches() {
      return true;
    }

    /**
     * Returns how long the next batch waits for new purchases from the clients that were just
     * answered: half the duration of the last batch. The wait is kept short because those clients
     * might not buy again. A longer wait would then cost the queued purchases more time than a
     * larger batch saves.
     */
    @Override
    public long waitNanosAfter(long batchNanos) {
      return batchNanos / 2;
    }

    @Override
    public boolean hasHighFixedCostIfSlow() {
      return true;
    }
  }

  @Override
  public void close() {
    forwarder.close();
  }
}
