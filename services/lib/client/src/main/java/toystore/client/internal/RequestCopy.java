package toystore.client.internal;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The only front end may be slow, or a firewall may have dropped the kept connection. So a request
 * without an answer stays open, and a copy goes out on a new connection. This says when, and which
 * of the two results counts.
 */
enum RequestCopy {
  READ(Duration.ofSeconds(3)),

  /** A sale waits in line for up to 5 s, and a copy of it would only make the line longer. */
  WRITE(Duration.ofSeconds(6)),

  /** A write that can succeed after its copy was refused, because stock has returned. */
  PURCHASE(Duration.ofSeconds(6));

  /** The statuses with which the store judges the request itself, and so also its copy. */
  private static final Set<Integer> VERDICTS = Set.of(200, 400, 404, 409, 410, 413, 415, 422);

  private final Duration patience;

  RequestCopy(Duration patience) {
    this.patience = patience;
  }

  static RequestCopy ofPost(String url, byte[] json) throws IOException {
    boolean buys =
        url.endsWith("/orders")
            || (url.endsWith("/checkouts") && ApiJson.tree(json).path("confirm").asBoolean(false));
    return buys ? PURCHASE : WRITE;
  }

  /** An open copy leaves a refused purchase undecided, so a short limit does not hasten it. */
  Duration patience(Duration limit) {
    Duration half = limit.dividedBy(2);
    return this == PURCHASE || patience.compareTo(half) < 0 ? patience : half;
  }

  /** Completes with the first result that holds whatever the other is, or else after both. */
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

  /** A request that may still be under way outweighs a refusal, and that any other failure. */
  private static int weight(int status, @Nullable Throwable failure) {
    if (failure != null) {
      return failure.getCause() instanceof ConnectException ? 0 : 3;
    }
    return status == 502 || status == 504 ? 3 : status == 409 ? 2 : 1;
  }
}
