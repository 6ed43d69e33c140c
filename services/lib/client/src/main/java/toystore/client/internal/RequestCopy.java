package toystore.client.internal;

import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The rules for hedged requests, by kind of request: when to send a copy of an unanswered request,
 * and which of the two results to use.
 *
 * <p>A client with only one front end cannot tell whether that front end is slow or a firewall has
 * dropped the keep-alive connection. So it leaves the unanswered request open, and sends a copy on
 * a new connection.
 */
enum RequestCopy {
  READ(Duration.ofSeconds(3)),

  /**
   * A write. Its copy is sent later than the copy of a read, because a busy front end queues a sale
   * for up to 5 s, and a copy during that time would only lengthen the queue.
   */
  WRITE(Duration.ofSeconds(6)),

  /**
   * A write that places orders. A refusal of one of the two requests is not final: the other
   * request can still succeed if stock becomes available.
   */
  PURCHASE(Duration.ofSeconds(6));

  /**
   * The statuses that depend on the request itself and not on a temporary condition, so that they
   * hold for both the original and the copy.
   */
  private static final Set<Integer> VERDICTS = Set.of(200, 400, 404, 409, 410, 413, 415, 422);

  private final Duration patience;

  RequestCopy(Duration patience) {
    this.patience = patience;
  }

  /**
   * Returns how long to wait before sending the copy. The wait is shortened to half of the
   * request's time limit if that is less than the usual wait. The wait of a purchase is never
   * shortened, because a copy is a risk there: if the store refuses one of the two requests while
   * the other is unanswered, the outcome is unknown.
   */
  Duration patience(Duration limit) {
    Duration half = limit.dividedBy(2);
    return this == PURCHASE || patience.compareTo(half) < 0 ? patience : half;
  }

  /**
   * Combines the results of the original request and its copy. The returned future completes as
   * soon as either request has a conclusive result: a status in {@link #VERDICTS}, other than 409
   * for a purchase. Otherwise it waits for both, and completes with the result that has the higher
   * {@link #weight}.
   */
  <T> CompletableFuture<HttpResponse<T>> race(
      CompletableFuture<HttpResponse<T>> first, CompletableFuture<HttpResponse<T>> copy) {
    CompletableFuture<HttpResponse<T>> settled = new CompletableFuture<>();
    CompletableFuture<Integer> ofFirst = weigh(first, settled);
    CompletableFuture<Integer> ofCopy = weigh(copy, settled);
    var _ =
        ofFirst
            .thenCombine(ofCopy, (a, b) -> a >= b ? first : copy)
            .thenCompose(heavier -> heavier)
            .handle((response, failure) ->
                failure == null
                    ? settled.complete(response)
                    : settled.completeExceptionally(failure));
    return settled;
  }

  private <T> CompletableFuture<Integer> weigh(
      CompletableFuture<HttpResponse<T>> attempt, CompletableFuture<HttpResponse<T>> settled) {
    return attempt.handle((response, failure) -> {
      int status = response == null ? 0 : response.statusCode();
      if (VERDICTS.contains(status) && !(status == 409 && this == PURCHASE)) {
        settled.complete(response);
      }
      return weight(status, failure);
    });
  }

  /**
   * Ranks an inconclusive result. The highest rank goes to a request that may still be in progress
   * at the store, the next to a refusal (status 409), and the lower ranks to all other failures.
   */
  private static int weight(int status, @Nullable Throwable failure) {
    if (failure != null) {
      return failure.getCause() instanceof ConnectException ? 0 : 3;
    }
    return status == 502 || status == 504 ? 3 : status == 409 ? 2 : 1;
  }
}
