package toystore.frontend.leader;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;
import toystore.settings.BatchSettings;

/**
 * Sends the reads of clients in batches, so that many reads share one message and one read barrier.
 * The barrier is the round of messages with which a replica makes sure that its data are current.
 *
 * <p>Each {@link Call} has its own queue and threads. So clients that poll their checkouts delay
 * neither a buyer who reads tickets nor any write.
 *
 * <p>A read joins only a batch that has not been sent yet. The barrier of a batch in flight may
 * have begun before the read did, so its answer could be stale. Equal reads in one batch share a
 * reply.
 */
final class ReadBatches implements AutoCloseable {
  private static final int MAX_READS = 256;
  private static final int LANES = 2;

  /** Sends one message to a node that can answer it. */
  @FunctionalInterface
  interface Sender {
    NodeReply send(CallRequest<?, ?> batch, Deadline deadline) throws InterruptedException;
  }

  private final Sender sender;
  private final int maxQueued;
  private final Map<String, Batcher<?, NodeReply>> byPath = new ConcurrentHashMap<>();
  private volatile boolean closed;

  ReadBatches(Sender sender, BatchSettings settings) {
    this.sender = sender;
    this.maxQueued = settings.maxQueued();
  }

  /**
   * Makes the first attempt of a read as part of a batch. The node answers the read only if it is
   * {@linkplain CallRequest#ifCheap cheap}.
   *
   * @return the reply to the read, or null if the caller must send the read alone. That is the case
   *     if the node does not support batches, or cannot answer this read now
   * @throws OverloadedException if too many reads of this kind are waiting
   */
  <Q> @Nullable NodeReply attempt(CallRequest<Q, ?> read, Deadline deadline)
      throws InterruptedException {
    try {
      Batcher<DeadlineItem<Q>, NodeReply> queue = queueOf(read.call());
      if (closed) {
        // close() may have run before this queue was created, and then has not closed it.
        queue.close();
      }
      NodeReply reply = deadline.await(queue.submit(new DeadlineItem<>(read.value(), deadline)));
      return reply.status() < 500 ? reply : null;
    } catch (TimeoutException | ExecutionException e) {
      if (e.getCause() instanceof OverloadedException overloaded) {
        throw overloaded;
      }
      return null;
    }
  }

  @SuppressWarnings("unchecked") // each path belongs to one call, so its request type is fixed
  private <Q> Batcher<DeadlineItem<Q>, NodeReply> queueOf(Call<Q, ?> call) {
    return (Batcher<DeadlineItem<Q>, NodeReply>)
        byPath.computeIfAbsent(
            call.path(),
            _ ->
                new Batcher<DeadlineItem<Q>, NodeReply>(
                    "read-batch",
                    MAX_READS,
                    maxQueued,
                    LANES,
                    DeadlineItem::isWanted,
                    new Batches<>(call.batch())));
  }

  private final class Batches<Q> implements Batcher.Send<DeadlineItem<Q>, NodeReply> {
    private final Call<List<Q>, List<NodeReply>> call;

    Batches(Call<List<Q>, List<NodeReply>> call) {
      this.call = call;
    }

    @Override
    public List<NodeReply> send(List<DeadlineItem<Q>> batch)
        throws IOException, InterruptedException {
      List<Q> reads = DeadlineItem.items(batch);
      List<Q> distinct = reads.stream().distinct().toList();
      Map<Q, NodeReply> replies = new HashMap<>();
      // If the answers do not fit into one message, the node replies only to the first reads. Send
      // the remaining reads again.
      while (replies.size() < distinct.size()) {
        var rest = call.with(distinct.subList(replies.size(), distinct.size()));
        List<NodeReply> next = rest.answerIn(sender.send(rest, DeadlineItem.latest(batch)));
        if (next.isEmpty()) {
          throw new IOException("the node has replied to no read");
        }
        next.forEach(reply -> replies.put(distinct.get(replies.size()), reply));
      }
      return reads.stream().map(replies::get).toList();
    }

    /**
     * Returns true, so that the batcher waits briefly for more reads. A node answers a batch faster
     * than the front end writes the HTTP responses. Without the wait, batches would stay small, and
     * their many read barriers would take the CPU time that the responses need.
     */
    @Override
    public boolean prefersLargeBatches() {
      return true;
    }

    @Override
    public boolean hasHighFixedCostIfSlow() {
      return true;
    }
  }

  @Override
  public void close() {
    closed = true;
    byPath.values().forEach(Batcher::close);
  }
}
