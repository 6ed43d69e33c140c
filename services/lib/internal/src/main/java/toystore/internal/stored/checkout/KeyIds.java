package toystore.internal.stored.checkout;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.purchase.PurchaseRequest;

/**
 * Handles the two kinds of id that a purchase or a change of products can get from its idempotency
 * key. A <em>shared</em> id depends only on the key, so all clients get the same id for the same
 * key. A <em>per-client</em> id depends on the key and on the name of the client. The two kinds
 * have different UUID versions. The formula must not change, because stored data depends on it.
 */
public final class KeyIds {
  /** The name of all clients that have not identified themselves. */
  public static final String ANONYMOUS = "";

  private static final int SHARED = 8;
  private static final int OF_CLIENT = 5;

  private KeyIds() {}

  /** Returns whether an id is a shared id, which {@link Uuids#fromIdempotencyKey} creates. */
  public static boolean isShared(UUID id) {
    return id.version() == SHARED;
  }

  public static boolean isFromKey(UUID id) {
    return isShared(id) || id.version() == OF_CLIENT;
  }

  /**
   * Returns the order id of a purchase that has an idempotency key. Returns null for a purchase
   * without a key, which no client can repeat.
   */
  public static @Nullable UUID ofPurchase(PurchaseRequest purchase) {
    return isFromKey(purchase.orderId()) ? purchase.orderId() : null;
  }

  /** Converts a shared id into the per-client id for the same key. */
  public static UUID ofClient(String client, UUID shared) {
    UUID hash =
        CheckoutIds.withVersion(CheckoutIds.of("client", client, shared.toString()), OF_CLIENT);
    return new UUID(
        hash.getMostSignificantBits(), (hash.getLeastSignificantBits() >>> 2) | Long.MIN_VALUE);
  }
}
