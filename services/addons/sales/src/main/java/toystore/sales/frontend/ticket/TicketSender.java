package toystore.sales.frontend.ticket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.Forwarder;
import toystore.frontend.leader.ProvenWrite;
import toystore.frontend.leader.WriteSender;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.Cost;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.sales.message.SalesCalls;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketRequest;
import toystore.settings.StoreConfig;

/**
 * Forwards requests about tickets to the order leader, which decides them. They have a queue of
 * their own, so they never wait behind checkouts or purchases.
 */
public final class TicketSender implements AutoCloseable {
  private static final Duration MAX_PAUSE = Duration.ofMillis(100);

  private final LeaderClient orders;
  private final Duration timeout;
  private final Forwarder<ProvenWrite<TicketRequest>, TicketAnswer> batches;

  public TicketSender(LeaderClient orders, StoreConfig config) {
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    this.batches = new Forwarder<>("ticket-batch", config.batch(), 1, MAX_PAUSE, new Batches());
  }

  /**
   * Sends the request to the leader and returns its final answer. Throws the same exceptions as
   * {@link Forwarder#decide}.
   */
  TicketAnswer decide(TicketRequest request, @Nullable OrderProof proof)
      throws InterruptedException {
    return batches.decide(
        new ProvenWrite<>(request, proof),
        request.keyId(),
        ConnectionState.current().deadline(timeout));
  }

  private final class Batches extends WriteSender<TicketRequest, TicketAnswer> {
    @Override
    public boolean servesOldest() {
      return true;
    }

    @Override
    public Cost cost(DeadlineItem<ProvenWrite<TicketRequest>> waiting) {
      return new Cost(waiting.item().request().keyId(), 3 * ByteBudget.FIXED);
    }

    @Override
    protected UUID repetitionId(TicketRequest request) {
      return request.keyId();
    }

    @Override
    protected List<TicketAnswer> call(
        List<TicketRequest> requests, @Nullable List<OrderProof> proofs, Deadline deadline)
        throws IOException {
      var batch = new TicketRequest.Batch(deadline.left().toMillis(), requests, proofs);
      return orders.ask(SalesCalls.TICKET_REQUESTS.with(batch), deadline).answers();
    }
  }

  @Override
  public void close() {
    batches.close();
  }
}
