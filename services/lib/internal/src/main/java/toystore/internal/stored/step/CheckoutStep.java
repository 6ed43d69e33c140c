package toystore.internal.stored.step;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.PoolShare;
import toystore.protocol.api.Added;
import toystore.protocol.api.Refusal;

/**
 * A request about a checkout or a cancellation as the order log stores it, together with the data
 * that the leader has collected to decide it.
 *
 * @param held the units that the catalog holds for the request
 * @param bought the order that the request cancels
 * @param cause for a request that confirms an expired checkout, why the catalog could not hold the
 *     units again
 */
public record CheckoutStep(
    CheckoutRequest request,
    @Nullable Held held,
    @Nullable BoughtOrder bought,
    @Added Refusal.@Nullable Reason cause)
    implements CborRecord {

  public CheckoutStep(CheckoutRequest request, @Nullable Held held, @Nullable BoughtOrder bought) {
    this(request, held, bought, null);
  }

  /**
   * A hold that the catalog has granted.
   *
   * @param askedAtMs the log time of the order log just before the leader asked for the hold. The
   *     replicas use it to refuse a hold that is so old that its tombstone may have been deleted
   * @param random 128 secret bits for the id of a new checkout
   * @param terms the quote for each line: the price, version and limit at which the line is held
   */
  public record Held(
      UUID holdId,
      long askedAtMs,
      UUID random,
      List<BasketHold.Quote> terms,
      @Added @Nullable List<BasketHold.HeldPool> pools) {

    public Held(UUID holdId, long askedAtMs, UUID random, List<BasketHold.Quote> terms) {
      this(holdId, askedAtMs, random, terms, null);
    }

    /** Returns the ids of the holds of all lines and pools. */
    public List<UUID> holds() {
      return IntStream.range(0, terms.size() + (pools == null ? 0 : pools.size()))
          .mapToObj(i -> CheckoutIds.line(holdId, i))
          .toList();
    }

    /** Returns the held units of pools, or null if the basket uses no pools. */
    public @Nullable List<PoolShare> shares() {
      return pools == null ? null : pools.stream().map(BasketHold.HeldPool::share).toList();
    }
  }
}
