package toystore.client;

import org.jspecify.annotations.Nullable;
import toystore.client.internal.StoreResult;
import toystore.protocol.api.Refusal;

/** Signals that the store has refused a request of the client, or has not answered it. */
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

  /**
   * Returns a suffix for the message that quotes the name or field that the store did not
   * recognise. The store sends it in the error's field {@code requested}. Returns an empty string
   * if the error has no such field, or the message already contains its value.
   */
  private static String subject(StoreResult.Failed<?> failure) {
    if (failure instanceof StoreResult.Refused<?> refused
        && (refused.status() == 400 || refused.status() == 404)) {
      String requested = refused.error().path("requested").stringValue("");
      return refused.message().contains(requested) ? "" : " (requested: " + requested + ")";
    }
    return "";
  }

  /**
   * Returns the HTTP status of the response, or 0 if there was no valid response. For example, a
   * purchase fails with status 409 if there is not enough stock.
   */
  public int status() {
    return failure instanceof StoreResult.Refused<?> refused ? refused.status() : 0;
  }

  /**
   * Returns the reason why the store has refused the request with status 409, or null if the store
   * has given no reason.
   */
  public @Nullable Refusal refusal() {
    return failure.refusal();
  }

  /**
   * Returns the id that the store used for the request, or null if the store has not answered. If
   * the request had a valid header {@code X-Request-Id}, the id is the value of that header.
   */
  public @Nullable String requestId() {
    return failure.requestId();
  }

  /**
   * Returns whether the request failed because the store was down or busy. A write may then still
   * take effect, so repeat it later.
   */
  public boolean temporary() {
    return failure.temporary();
  }

  /**
   * Returns the result of the last attempt, from which toyctl builds its error message.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not recognise the tag @hidden.
  public StoreResult.Failed<?> failure() {
    return failure;
  }
}
