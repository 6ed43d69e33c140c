package toystore.node.failure;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;

/**
 * Creates the error for a write that may or may not have taken effect. A client can safely retry
 * this write only if its request has an idempotency key.
 */
public final class UnknownOutcome {
  private static final HeaderName KEY = HeaderNames.create(ApiPaths.IDEMPOTENCY_KEY);
  private static final String REPEAT =
      "; repeating the request with the same Idempotency-Key is safe";
  private static final String LOOK_UP =
      "; the request has no Idempotency-Key, so find out whether it has taken effect";

  private UnknownOutcome() {}

  /**
   * Returns an error with status 503. Its message consists of the given text and the advice to
   * retry with the same idempotency key.
   */
  public static ApiException of(String fact) {
    return ApiException.unavailableWithKey(fact + REPEAT, fact + LOOK_UP);
  }

  /**
   * Returns the response for an error from {@link #of} if the request has no idempotency key. That
   * response does not advise a retry, and tells the client to find out whether the write took
   * effect. Returns null if the request has a key, or for any other error.
   */
  public static @Nullable ApiProblem withoutKey(@Nullable Throwable error, Headers request) {
    return error instanceof ApiException known && !request.contains(KEY)
        ? known.withoutKey()
        : null;
  }
}
