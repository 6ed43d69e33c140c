package toystore.frontend.checkout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.frontend.leader.Attempt;
import toystore.frontend.leader.Forwarder;
import toystore.frontend.leader.NodeErrors;
import toystore.node.failure.OverloadedException;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.sale.ByteBudget;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SalePaths;
import toystore.protocol.sale.SaleRequest;

/** Lets the order leader decide what the journal records: checkouts and cancellations. */
public final class SaleSender implements AutoCloseable {
  private static final Duration MAX_PAUSE = Duration.ofMillis(100);

  private final LeaderClient orders;
  private final Duration timeout;
  private final Forwarder<SaleRequest, SaleAnswer> withCatalog;

  /** A payment is confirmed even while the catalog is down, so it never waits behind a basket. */
  private final Forwarder<SaleRequest, SaleAnswer> logOnly;

  /** The bytes that waiting requests may have. The queues limit only their number. */
  private final Semaphore memory =
      new Semaphore((int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 16));

  /** Whether a leader has accepted a batch, which proves that all replicas are upgraded. */
  private volatile boolean accepted;

  public SaleSender(LeaderClient orders, StoreConfig config) {
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    this.withCatalog = new Forwarder<>("basket-batch", config.batch(), 1, MAX_PAUSE, this::send);
    this.logOnly = new Forwarder<>("confirm-batch", config.batch(), 1, MAX_PAUSE, this::send);
  }

  /** Returns the final answer, or throws like {@link Forwarder#decide}. */
  SaleAnswer decide(SaleRequest request) throws InterruptedException {
    int bytes = request.bytes();
    if (!memory.tryAcquire(bytes)) {
      throw new OverloadedException("too many large baskets wait");
    }
    try {
      Deadline deadline = Deadline.in(timeout);
      SaleAnswer answer = forward(request, deadline);
      return answer instanceof SaleAnswer.Lapsed && request instanceof SaleRequest.Confirm confirm
          ? forward(new SaleRequest.Retake(confirm.checkout()), deadline)
          : answer;
    } finally {
      memory.release(bytes);
    }
  }

  private SaleAnswer forward(SaleRequest request, Deadline deadline) throws InterruptedException {
    boolean needsNoCatalog =
        request instanceof SaleRequest.Confirm
            || request instanceof SaleRequest.Extend
            || (request instanceof SaleRequest.Cancel cancel && !cancel.restock());
    return (needsNoCatalog ? logOnly : withCatalog)
        .decide(request, request instanceof SaleRequest.Keyed, deadline);
  }

  /** Sends a batch in as many parts as the byte budgets of both sides require. */
  private List<Attempt<SaleAnswer>> send(List<DeadlineItem<SaleRequest>> batch) throws IOException {
    Deadline deadline = DeadlineItem.latest(batch);
    Attempt<SaleAnswer> noRoom = new Attempt.Decided<>(new SaleAnswer.NoRoom());
    List<Attempt<SaleAnswer>> attempts = new ArrayList<>(Collections.nCopies(batch.size(), noRoom));
    while (attempts.contains(noRoom)) {
      ByteBudget budget = new ByteBudget();
      List<Integer> part =
          IntStream.range(0, batch.size())
              .filter(i -> attempts.get(i).equals(noRoom))
              .takeWhile(i -> budget.admits(batch.get(i).item().bytes()))
              .boxed()
              .toList();
      Iterator<Attempt<SaleAnswer>> made =
          call(part.stream().map(i -> batch.get(i).item()).toList(), deadline).iterator();
      part.forEach(i -> attempts.set(i, made.next()));
    }
    return attempts;
  }

  private List<Attempt<SaleAnswer>> call(List<SaleRequest> part, Deadline deadline)
      throws IOException {
    NodeReply reply =
        orders.call(
            SalePaths.REQUESTS,
            MessageCodec.toCbor(new SaleRequest.Batch(deadline.left().toMillis(), part)),
            deadline);
    if (reply.ok()) {
      accepted = true;
    } else if (accepted && (reply.status() == 404 || reply.status() == SalePaths.NOT_UPGRADED)) {
      // This node is behind. The same call may have reached the leader before it, with effect.
      throw new IOException("the order leader answered " + reply.status());
    }
    try {
      byte[] body = NodeErrors.bodyOfMessage(reply);
      return MessageCodec.fromCbor(body, SaleAnswer.Batch.class).answers().stream()
          .map(SaleSender::attempt)
          .toList();
    } catch (ApiException e) {
      if (e.status() != 503) {
        throw e;
      }
      // An upgrade takes longer than a client should wait.
      return Collections.nCopies(part.size(), new Attempt.Refused<>(e.problem()));
    }
  }

  private static Attempt<SaleAnswer> attempt(SaleAnswer answer) {
    return answer instanceof SaleAnswer.Undecided(String why)
        ? new Attempt.Undecided<>(why)
        : new Attempt.Decided<>(answer);
  }

  @Override
  public void close() {
    withCatalog.close();
    logOnly.close();
  }
}
