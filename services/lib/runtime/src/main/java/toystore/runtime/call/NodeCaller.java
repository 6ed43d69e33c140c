package toystore.runtime.call;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.NodeReply;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;

/**
 * Makes {@link Call}s to other nodes. Each method makes one attempt at one node, and leaves retries
 * to its caller. If no reply arrives, the node may or may not have executed the call.
 */
public interface NodeCaller {
  /**
   * Makes a call, and waits for its answer until the timeout or an interrupt.
   *
   * @param node the URL of the node's listener
   * @throws RefusedCallException if the node replies with an error
   * @throws IOException if no valid reply arrives in time
   */
  default <A> A ask(String node, CallRequest<?, A> request, Duration timeout)
      throws IOException, InterruptedException {
    CompletableFuture<NodeReply> reply = call(node + request.address(), request.body(), timeout);
    try {
      return request.answerIn(reply.get(timeout.toMillis() + 1, TimeUnit.MILLISECONDS));
    } catch (TimeoutException _) {
      throw new SocketTimeoutException(node + " does not answer");
    } catch (ExecutionException e) {
      throw new IOException(node + " does not answer: " + FailureText.reason(e), e);
    } finally {
      reply.cancel(true);
    }
  }

  /**
   * Makes a call like {@link #ask}, but without blocking. The future fails if no answer arrives
   * within the timeout.
   */
  default <A> CompletableFuture<A> askLater(
      String node, CallRequest<?, A> request, Duration timeout) {
    return call(node + request.address(), request.body(), timeout)
        .orTimeout(timeout.toMillis() + 1, TimeUnit.MILLISECONDS)
        .thenApply(reply -> {
          try {
            return request.answerIn(reply);
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        });
  }

  /**
   * Makes a call on the calling thread. This costs less than {@link #ask}, and the call does not
   * have to wait for another thread to be scheduled. Returns the raw reply, even if its status is
   * an error.
   */
  default NodeReply exchange(
      String node, CallRequest<?, ?> request, Duration timeout, SilentNodePolicy silence)
      throws IOException, InterruptedException {
    return send(node + request.address(), request.body(), timeout, silence);
  }

  /**
   * Sends the body as a binary message, or sends an HTTP GET request if the body is null. If no
   * response arrives, the future fails with an {@link java.io.IOException}, and the other node may
   * or may not have executed the call. Cancelling the future ends the wait.
   */
  CompletableFuture<NodeReply> call(String url, byte @Nullable [] body, Duration timeout);

  /**
   * Returns the {@link Patience} of this caller, which extends timeouts while this machine is
   * overloaded. Code that treats a node as failed after some time without an answer should extend
   * that time with the returned object.
   */
  default Patience patience() {
    return Patience.none();
  }

  /**
   * Does the same as {@link #call}, but waits for the response.
   *
   * @throws IOException if no response arrives within the timeout, or if the policy {@code silence}
   *     ends the wait. The other node may or may not have executed the call
   */
  default NodeReply send(
      String url, byte @Nullable [] body, Duration timeout, SilentNodePolicy silence)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    CompletableFuture<NodeReply> reply = call(url, body, timeout);
    try {
      while (true) {
        long wait = Math.min(silence.interval().toMillis(), deadline.left().toMillis() + 1);
        try {
          return reply.get(wait, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          if (deadline.passed() || !silence.keepWaiting().getAsBoolean()) {
            throw new IOException("no answer", e);
          }
        }
      }
    } catch (ExecutionException e) {
      throw new IOException(FailureText.reason(e), e);
    } finally {
      reply.cancel(true);
    }
  }
}
