package toystore.node.failure;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;

/** The error for a write that may have happened, and that only its key makes safe to repeat. */
public final class UnknownOutcome {
  private static final HeaderName KEY = HeaderNames.create(ApiPaths.IDEMPOTENCY_KEY);
  private static final String REPEAT =
      "; repeating the request with the same Idempotency-Key is safe";
  private static final String LOOK_UP =
      "; the request has no Idempotency-Key, so find out whether it has taken effect";

  private UnknownOutcome() {}

  /** An error with status 503, which states a fact and invites the client to repeat its request. */
  public static ApiException of(String fact) {
    return ApiException.unavailableWithKey(fact + REPEAT, fact + LOOK_UP);
  }

  /** Takes the invitation back if the request has no key. Returns null in any other case. */
  public static @Nullable ApiProblem withoutKey(@Nullable Throwable error, Headers request) {
    return error instanceof ApiException known && !request.contains(KEY)
        ? known.withoutKey()
        : null;
  }
}
