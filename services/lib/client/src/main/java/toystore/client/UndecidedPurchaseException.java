package toystore.client;

/**
 * Signals that the outcome of a purchase is not known. The store might still complete the purchase.
 * To learn the outcome, repeat the purchase with the same {@link #key}. The product is then bought
 * at most once.
 */
public final class UndecidedPurchaseException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final String key;

  UndecidedPurchaseException(String message, String key, StoreResult.Failed<?> failure) {
    super(message, failure);
    this.key = key;
  }

  /** The key of the purchase, for {@link ToyStore#buy(String, long, String)}. */
  public String key() {
    return key;
  }
}
