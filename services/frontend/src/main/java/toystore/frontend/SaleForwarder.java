package toystore.frontend;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import toystore.client.Deadline;
import toystore.config.BatchSettings;
import toystore.config.StoreConfig;
import toystore.node.failure.OverloadedException;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.FailureText;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.sale.ByteBudget;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SalePaths;
import toystore.protocol.sale.SaleRequest;

/**
 * Sends checkouts and cancellations to the order leader in batches, and repeats each until it is
 * decided or its deadline has passed.
 */
final class SaleForwarder implements AutoCloseable {
  private static final long FIRST_PAUSE_MS = 5;
  private static final long MAX_PAUSE_MS = 100;

  private final LeaderClient orders;
  private final Duration timeout;
  private final Batcher<DeadlineItem<SaleRequest>, SaleAnswer> withCatalog;

  /** A payment is confirmed even while the catalog is down, so it never waits behind a basket. */
  private final Batcher<DeadlineItem<SaleRequest>, SaleAnswer> logOnly;

  /** The bytes that waiting requests may have. The queues limit only their number. */
  private final Semaphore memory =
      new Semaphore((int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 16));

  SaleForwarder(LeaderClient orders, StoreConfig config) {
    this.orders = orders;
    this.timeout = config.http().requestDeadline();
    BatchSettings sizes = config.batch();
    this.withCatalog =
        new Batcher<>(
            "basket-batch",
            sizes.maxSize(),
            sizes.maxQueued(),
            1,
            DeadlineItem::isWanted,
            this::send);
    this.logOnly =
        new Batcher<>(
            "confirm-batch",
            sizes.maxSize(),
            sizes.maxQueued(),
            1,
            DeadlineItem::isWanted,
            this::send);
  }

  /**
   * Returns the final answer to a request.
   *
   * @throws ApiException with status 503 if the outcome is not known by the deadline
   */
  SaleAnswer decide(SaleRequest request) throws InterruptedException {
    int bytes = request.bytes();
    if (!memory.tryAcquire(bytes)) {
      throw new OverloadedException("too many large baskets wait");
    }
    try {
      Deadline deadline = Deadline.in(timeout);
      SaleAnswer answer = repeat(request, deadline);
      return answer instanceof SaleAnswer.Lapsed && request instanceof SaleRequest.Confirm confirm
          ? repeat(new SaleRequest.Retake(confirm.checkout()), deadline)
          : answer;
    } finally {
      memory.release(bytes);
    }
  }

  private SaleAnswer repeat(SaleRequest request, Deadline deadline) throws InterruptedException {
    var batches =
        request instanceof SaleRequest.Confirm
                || request instanceof SaleRequest.Extend
                || (request instanceof SaleRequest.Cancel cancel && !cancel.restock())
            ? logOnly
            : withCatalog;
    UnknownOutcome unknown = new UnknownOutcome(deadline);
    for (long pauseMs = FIRST_PAUSE_MS;
        !deadline.passed();
        pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs)) {
      try {
        SaleAnswer answer = deadline.await(batches.submit(new DeadlineItem<>(request, deadline)));
        if (!(answer instanceof SaleAnswer.Undecided undecided)) {
          return answer;
        }
        unknown.because(undecided.why());
      } catch (TimeoutException e) {
        break;
      } catch (ExecutionException e) {
        // After the first attempt, nobody may be told that the request had no effect.
        if (e.getCause() instanceof OverloadedException overloaded && pauseMs == FIRST_PAUSE_MS) {
          throw overloaded;
        }
        unknown.because(FailureText.reason(e));
      }
      deadline.pause(Duration.ofMillis(pauseMs));
    }
    throw unknown.error(request instanceof SaleRequest.Keyed);
  }

  private List<SaleAnswer> send(List<DeadlineItem<SaleRequest>> batch) throws IOException {
    Deadline deadline = DeadlineItem.latest(batch);
    List<SaleAnswer> answers =
        new ArrayList<>(Collections.nCopies(batch.size(), new SaleAnswer.NoRoom()));
    while (answers.contains(new SaleAnswer.NoRoom())) {
      ByteBudget budget = new ByteBudget();
      List<Integer> part =
          IntStream.range(0, batch.size())
              .filter(i -> answers.get(i) instanceof SaleAnswer.NoRoom)
              .takeWhile(i -> budget.admits(batch.get(i).item().bytes()))
              .boxed()
              .toList();
      Iterator<SaleAnswer> decided =
          call(part.stream().map(i -> batch.get(i).item()).toList(), deadline).iterator();
      part.forEach(i -> answers.set(i, decided.next()));
    }
    return answers;
  }

  private List<SaleAnswer> call(List<SaleRequest> part, Deadline deadline) throws IOException {
    NodeReply reply =
        orders.call(
            SalePaths.REQUESTS,
            MessageCodec.toCbor(new SaleRequest.Batch(deadline.left().toMillis(), part)),
            deadline);
    try {
      return MessageCodec.fromCbor(NodeErrors.bodyOf(reply), SaleAnswer.Batch.class).answers();
    } catch (ApiException e) {
      if (e.status() != 503) {
        throw e;
      }
      // An upgrade takes longer than a client should wait.
      return Collections.nCopies(part.size(), new SaleAnswer.Failed(e.problem()));
    }
  }

  @Override
  public void close() {
    withCatalog.close();
    logOnly.close();
  }
}
