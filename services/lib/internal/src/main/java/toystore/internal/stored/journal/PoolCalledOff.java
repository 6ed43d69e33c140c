package toystore.internal.stored.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import toystore.internal.codec.CborTag;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.CallOffState;

/**
 * A journal entry with the state of a call-off after one of its steps. The catalog closes the pool
 * when it applies this record.
 *
 * @param first the number of the record with which this call-off began
 */
@CborTag(20)
public record PoolCalledOff(
    String pool,
    long first,
    CallOffState state,
    Start start,
    CallOffChoices choices,
    boolean fromRestore)
    implements JournalEntry {
  public static final String LABEL_START = "call-off:";

  private static final int LABEL_BYTES = 16;

  /**
   * The facts that were recorded when the call-off began.
   *
   * @param amounts whether the call-off refunds the tickets' value, and records the money that
   *     staff owe. It is false in a call-off of an old release, which refunds the price and records
   *     nothing as owed
   * @param archived the number of archived orders, which get no refund
   * @param waiting the length of the pool's queue
   */
  public record Start(long wallMs, boolean amounts, long archived, int waiting) {}

  /**
   * Returns the label that a call-off of this pool puts into the field {@code once} of its refunds.
   * Only one refund of an order can have a given label, so no order is refunded twice. The label
   * contains a hash of the pool's name, because the name itself can be too long for that field.
   */
  public static String label(String pool) {
    return LABEL_START + HexFormat.of().formatHex(Sha256.of(pool.getBytes(UTF_8)), 0, LABEL_BYTES);
  }

  /**
   * Returns the lookup key for the call-offs of the pool with this {@link #label}. The journal's
   * index maps this key to the number of the pool's newest call-off record, and to a list with the
   * first record of each call-off.
   */
  public static UUID indexId(String label) {
    return CheckoutIds.of("call-off", label);
  }

  public PoolCalledOff with(CallOffState next, CallOffChoices chosen) {
    return new PoolCalledOff(pool, first, next, start, chosen, false);
  }

  public boolean runs() {
    return state == CallOffState.RUNNING;
  }

  @Override
  public StockMove move(long orders) {
    return new StockMove(
        StockMove.Way.NONE,
        null,
        orders,
        List.of(),
        null,
        null,
        null,
        new StockMove.Closing(pool, state, start.wallMs));
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED
        + ByteBudget.of(pool)
        + choices.named().stream().mapToInt(each -> ByteBudget.of(each.product())).sum();
  }
}
