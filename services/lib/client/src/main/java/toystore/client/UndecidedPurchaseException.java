package toystore.client;

import org.jspecify.annotations.Nullable;
import toystore.client.internal.StoreResult;
import toystore.protocol.api.Refusal;

/**
 * Signals that the outcome of a purchase is not known. The store might still complete the purchase.
 * To learn the outcome, repeat the purchase with the same {@link #key}. The product is then bought
 * at most once.
 */
public final class UndecidedPurchaseException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final String key;

  UndecidedPurchaseException(String what, String key, StoreResult.Failed<?> failure) {
    super(what, failure, "; the purchase may still happen");
    this.key = key;
  }

  /**
   * Returns null, because the purchase may still succeed even if the store has refused one attempt.
   */
  @Override
  public @Nullable Refusal refusal() {
    return null;
  }

  /** Returns the idempotency key with which to repeat the request. */
  public String key() {
    return key;
  }
}
