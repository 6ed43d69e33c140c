package toystore.client.internal;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.protocol.api.Refusal;

/** The result of one request to a front end. */
public sealed interface StoreResult<T> {
  /** The front end answered with status 200. */
  record Answered<T>(T value) implements StoreResult<T> {}

  /** The request did not succeed. */
  sealed interface Failed<T> extends StoreResult<T> {
    /**
     * Returns whether the same request might succeed if the client repeats it later or at another
     * front end.
     */
    boolean temporary();

    /** Returns the store's error message, or the reason why no answer came. */
    String message();

    /** Returns the request id in the store's last answer, or null if the store has not answered. */
    @Nullable String requestId();

    /**
     * Returns whether the store has definitely rejected the request, so that it had no effect. That
     * is the case for a status below 500 other than 429.
     */
    default boolean judged() {
      return this instanceof Refused<?> refused && refused.status() < 500 && !temporary();
    }

    /** Returns whether it is certain that no front end has received the request. */
    default boolean unsent() {
      return this instanceof Unanswered<?> unanswered && unanswered.reason() == Reason.UNREACHABLE;
    }

    /**
     * Returns the reason for status 409, or null if the error has no reason that this version of
     * the client can read.
     */
    default @Nullable Refusal refusal() {
      try {
        return this instanceof Refused<?> refused && refused.error().hasNonNull("reason")
            ? ApiJson.read(refused.error(), Refusal.class)
            : null;
      } catch (IOException e) {
        return null;
      }
    }
  }

  /**
   * The front end answered with a status other than 200.
   *
   * @param message the error message in the body, or a text with the status if the body contains no
   *     error
   * @param retryAfter the time in the Retry-After header, or null if the response has no such
   *     header
   * @param error the error in the body, with all its fields
   */
  record Refused<T>(int status, String message, @Nullable Duration retryAfter, JsonNode error)
      implements Failed<T> {
    @Override
    public boolean temporary() {
      return status == 503 || status == 429;
    }

    @Override
    public @Nullable String requestId() {
      JsonNode id = error.path("request_id");
      return id.stringValue(null);
    }
  }

  /** The client received no usable answer, or status 502 or 504 from a proxy. */
  record Unanswered<T>(String frontEnd, Reason reason, IOException cause) implements Failed<T> {
    /**
     * Holds the store's error response to an earlier attempt. It is attached to {@code cause} as a
     * suppressed exception.
     */
    static final class LastAnswer extends IOException {
      private static final long serialVersionUID = 1L;

      private final @Nullable String requestId;

      LastAnswer(Refused<?> answer) {
        super("; the last answer was: " + answer.message());
        this.requestId = answer.requestId();
      }
    }

    @Override
    public boolean temporary() {
      return reason != Reason.MALFORMED;
    }

    @Override
    public String message() {
      String why = requireNonNullElse(cause.getMessage(), "the connection failed");
      if (reason == Reason.MALFORMED) {
        why = "the answer does not conform to the API of the store";
      } else if (cause instanceof ConnectException) {
        why = "nothing listens at " + frontEnd;
      } else if (cause instanceof HttpTimeoutException) {
        why = "no answer in time";
      }
      return why + lastAnswer();
    }

    /**
     * Returns a suffix for the error message that quotes the store's answer to an earlier attempt,
     * beginning with a semicolon. Returns an empty string if there was no such answer.
     */
    public String lastAnswer() {
      return earlier().map(LastAnswer::getMessage).orElse("");
    }

    @Override
    public @Nullable String requestId() {
      return earlier().map(answer -> answer.requestId).orElse(null);
    }

    private Optional<LastAnswer> earlier() {
      return Stream.of(cause.getSuppressed())
          .filter(LastAnswer.class::isInstance)
          .map(LastAnswer.class::cast)
          .findFirst();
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
