package toystore.internal.stored.journal;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.RequestKey;
import toystore.protocol.api.Payout;

/**
 * A journal entry for a payout: staff have paid the buyer all the refunds that were still owed for
 * an order. If a part was paid by card, that part is stored in a second record.
 */
@CborTag(21)
public record PaidOut(RequestKey key, long order, long cents, String paidBy, @Nullable String by)
    implements JournalEntry {
  /** The lookup key that the journal's index maps to the list of all payouts. */
  public static final UUID ALL = CheckoutIds.of("payouts");

  /**
   * Returns the lookup key for an order's payouts. The journal's index maps this key to the cents
   * that staff still owe for the order, and to the list of the order's payouts.
   */
  public static UUID indexId(long order) {
    return CheckoutIds.of("owed", Long.toString(order));
  }

  /** Returns the payout in a record as the API shows it. */
  public static Payout view(JournalRecord record) {
    PaidOut paid = (PaidOut) record.entry();
    String time = Instant.ofEpochMilli(record.stamp().wallMs()).toString();
    return new Payout(paid.order, BigDecimal.valueOf(paid.cents, 2), paid.paidBy, time, paid.by);
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED + ByteBudget.of(paidBy) + ByteBudget.of(by);
  }
}
