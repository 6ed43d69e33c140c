package toystore.frontend.leader;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.time.Deadline;
import toystore.node.overload.ConnectionState;

/**
 * Lets requests with the same idempotency key go to the leader one at a time, in the order of their
 * arrival.
 *
 * <p>Otherwise a client's retry could overtake the original request while the original waits in a
 * queue, travels in another batch, or pauses between two attempts. The leader could then refuse the
 * retry and execute the original afterwards, although the client has seen a refusal.
 */
public final class KeyOrder {
  /**
   * The requests with each key, in the order of arrival. The first request of a queue may proceed,
   * and the rest wait. Guarded by {@code this}.
   */
  private final Map<UUID, Queue<CompletableFuture<Boolean>>> byKey = new HashMap<>();

  /**
   * Waits until the earlier requests with this key have ended. Returns at once if the key is null.
   *
   * @return a callback that lets the next request with this key proceed. Run it when no message
   *     that contains this request is in flight any more
   * @throws ApiException with status 503 if the deadline passes first
   */
  public Runnable awaitTurn(@Nullable UUID key, Deadline deadline) throws InterruptedException {
    if (key == null) {
      return () -> {};
    }
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    boolean begun = enter(key, turn);
    try {
      if (!begun) {
        // The front end limits the number of sales in progress. Give up this request's slot before
        // waiting, so that many retries with one key cannot block other buyers.
        ConnectionState.current().leave();
        begun = deadline.await(turn);
      }
      return () -> leave(key, turn);
    } catch (TimeoutException | ExecutionException _) {
      throw Forwarder.unknownOutcome("an earlier request with this key is in progress", true);
    } finally {
      if (!begun) {
        leave(key, turn);
      }
    }
  }

  private synchronized boolean enter(UUID key, CompletableFuture<Boolean> turn) {
    Queue<CompletableFuture<Boolean>> queue = byKey.computeIfAbsent(key, _ -> new ArrayDeque<>(1));
    queue.add(turn);
    return queue.size() == 1;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  private synchronized void leave(UUID key, CompletableFuture<Boolean> turn) {
    byKey.computeIfPresent(
        key,
        (_, queue) -> {
          queue.remove(turn);
          if (queue.isEmpty()) {
            return null;
          }
          queue.element().complete(true);
          return queue;
        });
  }
}
