package toystore.internal.stored.calloff;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.protocol.api.Added;
import toystore.protocol.api.Payout;

/**
 * Asks the order log to record that an order got all that it is owed.
 *
 * @param byCard the cents that went back by card, and not under {@code paidBy}
 */
public record PayoutMessage(
    UUID keyId, long order, String paidBy, @Nullable String by, @Added @Nullable Long byCard)
    implements CborRecord, CheckoutRequest.Keyed {
  /** A payout that the leader records only if the proof is right. */
  public record Proven(PayoutMessage payout, OrderProof proof) implements CborRecord {}

  /** The payout, and whether an earlier request with the same key has made it. */
  public record Answer(Payout payout, boolean replayed) {}
}
