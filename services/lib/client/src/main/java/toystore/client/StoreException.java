package toystore.client;

import org.jspecify.annotations.Nullable;
import toystore.client.internal.StoreResult;
import toystore.protocol.api.Refusal;

/** Signals that the store did not do what a method of the client asked for. */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient StoreResult.Failed<?> failure;

  StoreException(String what, StoreResult.Failed<?> failure) {
    this(what, failure, "");
  }

  StoreException(String what, StoreResult.Failed<?> failure, String addition) {
    super(
        what + ": " + failure.message() + subject(failure) + addition,
        failure instanceof StoreResult.Unanswered<?> unanswered ? unanswered.cause() : null);
    this.failure = failure;
  }

  /** The unknown name or field that the store gives beside its message, or nothing. */
  private static String subject(StoreResult.Failed<?> failure) {
    if (failure instanceof StoreResult.Refused<?> refused
        && (refused.status() == 400 || refused.status() == 404)) {
      String requested = refused.error().path("requested").stringValue("");
      return refused.message().contains(requested) ? "" : " (requested: " + requested + ")";
    }
    return "";
  }

  /**
   * The HTTP status of the response, or 0 if there was no valid response. For example, a purchase
   * fails with status 409 if there is not enough stock.
   */
  public int status() {
    return failure instanceof StoreResult.Refused<?> refused ? refused.status() : 0;
  }

  /** Why the store has refused the request with status 409, or null if it has named no reason. */
  public @Nullable Refusal refusal() {
    return failure.refusal();
  }

  /**
   * The id under which the store knows the request, or null if the store has not answered. It is
   * the header {@code X-Request-Id} of the request, if that was valid.
   */
  public @Nullable String requestId() {
    return failure.requestId();
  }

  /** Whether the store was down or busy. A write may then still happen, so repeat it later. */
  public boolean temporary() {
    return failure.temporary();
  }

  /**
   * The result of the last attempt, from which toyctl makes its message.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know this tag of Javadoc.
  public StoreResult.Failed<?> failure() {
    return failure;
  }
}
