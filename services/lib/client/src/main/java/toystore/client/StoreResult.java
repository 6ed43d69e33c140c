package toystore.client;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FailureText;

/** The result of one request to a front end. */
public sealed interface StoreResult<T> {
  /** The front end answered with status 200. */
  record Answered<T>(T value) implements StoreResult<T> {}

  /** The request did not succeed. */
  sealed interface Failed<T> extends StoreResult<T> {
    /**
     * Whether the same request might succeed if the client repeats it later or at another front
     * end.
     */
    boolean temporary();
  }

  /**
   * The front end answered with a status other than 200.
   *
   * @param message the error message in the body, or a text with the status if the body contains no
   *     error
   * @param retryAfter the time in the Retry-After header, or null if the response has no such
   *     header
   */
  record Refused<T>(int status, String message, @Nullable Duration retryAfter)
      implements Failed<T> {
    @Override
    public boolean temporary() {
      return status == 503 || status == 429;
    }
  }

  /** The client received no usable answer, or status 502 or 504 from a proxy. */
  record Unanswered<T>(Reason reason, IOException cause) implements Failed<T> {
    @Override
    public boolean temporary() {
      return reason != Reason.MALFORMED;
    }

    /** Says why no answer came, and what the store last answered if the request was repeated. */
    public String message() {
      return FailureText.reason(cause)
          + Stream.of(cause.getSuppressed())
              .filter(StoreException.class::isInstance)
              .map(answer -> "; the last answer was: " + answer.getMessage())
              .findFirst()
              .orElse("");
    }
  }

  /** Why the client received no usable answer. */
  enum Reason {
    /** No connection was made, so the front end did not receive the request. */
    UNREACHABLE,
    /**
     * The deadline passed before the answer arrived. The store may have carried out the request.
     */
    TIMED_OUT,
    /**
     * The connection broke before the answer arrived. The store may have carried out the request.
     */
    CONNECTION_LOST,
    /** The response has status 200, but its body does not conform to the API. */
    MALFORMED
  }
}
