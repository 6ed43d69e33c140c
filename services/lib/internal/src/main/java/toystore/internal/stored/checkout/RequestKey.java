package toystore.internal.stored.checkout;

import java.util.UUID;

/**
 * Identifies a request, so that its repetitions can be recognised.
 *
 * @param digest a hash of the request's content. It distinguishes a repetition from a different
 *     request that reuses the id
 */
public record RequestKey(UUID id, UUID digest) {
  /**
   * Derives the key for the next journal record of a refund or payout that is stored in several
   * parts.
   */
  public RequestKey ofNextPart() {
    return new RequestKey(CheckoutIds.of("part", id.toString()), digest);
  }
}
