package toystore.frontend.leader;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;
import toystore.node.failure.UnknownOutcome;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;
import toystore.settings.BatchSettings;

/**
 * Sends requests to a leader in batches, and retries each request until the leader has decided it
 * or its deadline has passed. Once an attempt may have had an effect, the client gets either the
 * leader's answer or an error that says that the outcome is unknown. The front end never tells that
 * client that the request had no effect.
 *
 * @param <R> a request that the leader executes at most once, however often it arrives
 * @param <A> the final answer to a request
 */
public final class Forwarder<R, A> implements AutoCloseable {
  private static final long FIRST_PAUSE_MS = 5;

  private final Batcher<DeadlineItem<R>, Attempt<A>> batches;
  private final long maxPauseMs;
  private final KeyOrder keyOrder = new KeyOrder();

  /**
   * Creates a forwarder.
   *
   * @param lanes the largest number of batches in flight
   * @param maxPause the longest pause between two attempts. The pause doubles until it reaches this
   *     limit
   * @param send makes one attempt for each request of a batch. If it throws, all requests of the
   *     batch stay undecided
   */
  public Forwarder(
      String name,
      BatchSettings sizes,
      int lanes,
      Duration maxPause,
      Batcher.Send<DeadlineItem<R>, Attempt<A>> send) {
    this.batches = Batcher.shrinking(name, sizes.maxSize(), sizes.maxQueued(), lanes, send);
    this.maxPauseMs = maxPause.toMillis();
  }

  /**
   * Sends a request, with retries, and returns the leader's final answer.
   *
   * @param key the id by which the leader recognises a retry of the request, or null if the client
   *     can safely repeat the request without a key
   * @throws OverloadedException if the queue has no room for the first attempt
   * @throws ApiException the leader's final error. The status is 503 if a node refuses to process
   *     the first attempt, or if the outcome is not known by the deadline
   */
  public A decide(R request, @Nullable UUID key, Deadline deadline) throws InterruptedException {
    Runnable endTurn = keyOrder.awaitTurn(key, deadline);
    Attempts attempts = new Attempts();
    try {
      return attempts.repeat(request, key != null, deadline);
    } finally {
      // Let the next request with this key proceed only when this request's last attempt has
      // completed. That can be after this request's deadline, because the attempt is part of a
      // batch, and a batch stays in flight until the latest deadline of its requests.
      var _ = attempts.last.whenComplete((_, _) -> endTurn.run());
    }
  }

  /** The retry loop of one request. It remembers the request's last attempt. */
  private final class Attempts {
    CompletableFuture<Attempt<A>> last =
        CompletableFuture.completedFuture(new Attempt.Undecided<>("not sent"));

    A repeat(R request, boolean keyed, Deadline deadline) throws InterruptedException {
      // The reason why the outcome is unknown. Null as long as no attempt can have had an effect.
      String unknown = null;
      for (long pauseMs = FIRST_PAUSE_MS;
          !deadline.passed();
          pauseMs = Math.min(maxPauseMs, 2 * pauseMs)) {
        String why;
        try {
          last = batches.submit(new DeadlineItem<>(request, deadline));
          switch (deadline.await(last)) {
            case Attempt.Decided<A>(A answer) -> {
              return answer;
            }
            case Attempt.Rejected<A>(ApiException error) -> throw error;
            case Attempt.Undecided<A> undecided -> why = undecided.why();
            case Attempt.Refused<A> refused -> {
              if (unknown == null) {
                throw unknownOutcome(refused.why(), keyed);
              }
              why = unknown;
            }
          }
        } catch (TimeoutException _) {
          break;
        } catch (ExecutionException e) {
          if (e.getCause() instanceof OverloadedException overloaded && unknown == null) {
            throw overloaded;
          }
          if (e.getCause() instanceof TimeoutException) {
            break;
          }
          why = FailureText.reason(e);
        }
        // If this attempt was cut short by the deadline, keep the previous attempt's reason, which
        // is more informative.
        if (unknown == null || !deadline.passed()) {
          unknown = why;
        }
        deadline.pause(Duration.ofMillis(pauseMs));
      }
      throw unknownOutcome(unknown == null ? "no answer" : unknown, keyed);
    }
  }

  static ApiException unknownOutcome(String why, boolean keyed) {
    String fact = "the outcome is not known yet (" + why + ")";
    return keyed
        ? UnknownOutcome.of(fact)
        : ApiException.unavailable(fact + "; repeating the request is safe");
  }

  @Override
  public void close() {
    batches.close();
  }
}
