package toystore.internal.stored.checkout;

import java.util.UUID;

/**
 * Identifies a request.
 *
 * @param digest tells the request from another one with the same id
 */
public record RequestKey(UUID id, UUID digest) {
  /** The key of the record with the next part of a refund or a payout. */
  public RequestKey ofNextPart() {
    return new RequestKey(CheckoutIds.of("part", id.toString()), digest);
  }
}
