package toystore.frontend;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.node.failure.OverloadedException;
import toystore.node.metrics.BatchSizes;
import toystore.node.metrics.PurchaseStages;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FailureText;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.PurchaseRequest;

/**
 * Sends purchases to the order leader in batches. While the outcome of a purchase is not known, the
 * forwarder sends the purchase again under the same order id, until the deadline of the purchase.
 */
final class PurchaseForwarder implements AutoCloseable {
  private static final long RETRY_PAUSE_MS = 10;

  private final LeaderClient orders;
  private final BooleanSupplier upgraded;
  private final Duration timeout;
  private final BatchSizes batchSizes;
  private final Timer queueTime;
  private final Timer leaderTime;
  private final Batcher<DeadlineItem<PurchaseRequest>, PurchaseRequest.Answer> batches;

  /**
   * @param upgraded whether all replicas can read the client of a purchase
   */
  PurchaseForwarder(
      LeaderClient orders, StoreConfig config, BooleanSupplier upgraded, MeterRegistry metrics) {
    this.upgraded = upgraded;
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    this.batchSizes = new BatchSizes(metrics, "purchases", "purchases");
    PurchaseStages stages = new PurchaseStages(metrics);
    this.queueTime = stages.queue();
    this.leaderTime = stages.leader();
    this.batches =
        new Batcher<>(
            "purchase-batch",
            config.batch().maxSize(),
            config.batch().maxQueued(),
            2,
            DeadlineItem::isWanted,
            new PurchaseBatches());
  }

  /**
   * Sends a purchase to the order leader, and retries until the outcome is known. The returned
   * answer is final, so it is never {@link PurchaseRequest.Undecided}.
   *
   * @throws ApiException with status 503 if the deadline passes before the outcome is known
   */
  PurchaseRequest.Answer buy(PurchaseRequest purchase) throws InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    UnknownOutcome unknown = new UnknownOutcome(deadline);
    boolean sent = false;
    while (!deadline.passed()) {
      PurchaseRequest readable =
          purchase.client() == null || upgraded.getAsBoolean()
              ? purchase
              : new PurchaseRequest(purchase.orderId(), purchase.name(), purchase.quantity());
      try {
        PurchaseRequest.Answer answer =
            deadline.await(batches.submit(new DeadlineItem<>(readable, deadline)));
        if (!(answer instanceof PurchaseRequest.Undecided undecided)) {
          return answer;
        }
        sent = true;
        unknown.because(undecided.why());
      } catch (TimeoutException e) {
        break;
      } catch (ExecutionException e) {
        // The queue is full, so this attempt was not sent. The client gets this error only if no
        // earlier attempt was sent, because an earlier attempt may have become an order.
        if (e.getCause() instanceof OverloadedException overloaded && !sent) {
          throw overloaded;
        }
        if (e.getCause() instanceof TimeoutException) {
          break;
        }
        sent = true;
        unknown.because(FailureText.reason(e));
      }
      Thread.sleep(Math.min(RETRY_PAUSE_MS, deadline.left().toMillis()));
    }
    throw unknown.error(true);
  }

  private List<PurchaseRequest.Answer> sendToLeader(List<DeadlineItem<PurchaseRequest>> batch)
      throws IOException {
    batchSizes.record(batch.size());
    long begun = System.nanoTime();
    // All purchases have the same time limit, so the deadline tells when a purchase arrived.
    queueTime.record(
        begun - (batch.getFirst().deadline().nanoTime() - timeout.toNanos()), NANOSECONDS);
    Deadline deadline = DeadlineItem.latest(batch);
    byte[] body =
        MessageCodec.toCbor(
            new PurchaseRequest.Batch(deadline.left().toMillis(), DeadlineItem.items(batch)));
    NodeReply reply = orders.call(ApiPaths.PURCHASES, body, deadline);
    leaderTime.record(System.nanoTime() - begun, NANOSECONDS);
    if (!reply.ok()) {
      throw new IOException("the order leader answered " + reply.status());
    }
    return MessageCodec.fromCbor(reply.body(), PurchaseRequest.Answers.class).answers();
  }

  /**
   * Large batches pay off, because a batch of any size costs a call and a sync at the catalog and
   * at each order replica.
   */
  private final class PurchaseBatches
      implements Batcher.Send<DeadlineItem<PurchaseRequest>, PurchaseRequest.Answer> {
    @Override
    public List<PurchaseRequest.Answer> send(List<DeadlineItem<PurchaseRequest>> batch)
        throws IOException {
      return sendToLeader(batch);
    }

    @Override
    public boolean prefersLargeBatches() {
      return true;
    }

    /**
     * The answered clients may not buy again. A longer wait would then delay other purchases by
     * more than the larger batch saves.
     */
    @Override
    public long waitNanosAfter(long batchNanos) {
      return batchNanos / 2;
    }
  }

  @Override
  public void close() {
    batches.close();
  }
}
