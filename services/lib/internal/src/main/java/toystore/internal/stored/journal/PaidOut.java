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

/** Staff have paid all that an order was owed. A part by card follows as a record of its own. */
@CborTag(21)
public record PaidOut(RequestKey key, long order, long cents, String paidBy, @Nullable String by)
    implements JournalEntry {
  /** Names the list of all payouts. */
  public static final UUID ALL = CheckoutIds.of("payouts");

  /** Names the cents that an order is owed, and the list of its payouts. */
  public static UUID of(long order) {
    return CheckoutIds.of("owed", Long.toString(order));
  }

  /** What clients see of a record with a payout. */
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
