package toystore.client;

import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Refusal;

/** Signals that the store did not do what a method of {@link ToyStore} asked for. */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient StoreResult.Failed<?> failure;
  private final transient @Nullable Refusal refusal;

  StoreException(String message, StoreResult.Failed<?> failure) {
    this(message, failure, null);
  }

  StoreException(String message, StoreResult.Failed<?> failure, @Nullable Refusal refusal) {
    super(
        message,
        failure instanceof StoreResult.Unanswered<?> unanswered ? unanswered.cause() : null);
    this.failure = failure;
    this.refusal = refusal;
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
    return refusal;
  }

  /** The result of the last attempt. */
  public StoreResult.Failed<?> failure() {
    return failure;
  }
}
