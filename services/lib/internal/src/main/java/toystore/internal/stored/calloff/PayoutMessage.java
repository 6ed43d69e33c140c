package toystore.internal.stored.calloff;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.protocol.api.Added;
import toystore.protocol.api.Payout;

/**
 * Asks the order leader to record a payout: staff have paid the buyer all the refunds that were
 * still owed for an order.
 *
 * @param paidBy the label for the method of payment, such as "cash"
 * @param by the name of the client that has sent the request
 * @param byCard the cents that were paid back by card. The rest of the payout is booked under the
 *     label {@code paidBy}
 */
public record PayoutMessage(
    UUID keyId, long order, String paidBy, @Nullable String by, @Added @Nullable Long byCard)
    implements CborRecord, CheckoutRequest.Keyed {
  /** A payout that the leader records only if the proof matches the order. */
  public record Proven(PayoutMessage payout, OrderProof proof) implements CborRecord {}

  /** The payout, and whether an earlier request with the same key has made it. */
  public record Answer(Payout payout, boolean replayed) {}
}
