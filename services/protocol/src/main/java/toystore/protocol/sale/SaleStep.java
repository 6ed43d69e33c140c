package toystore.protocol.sale;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.CborRecord;

/**
 * A request in the order log, with what the leader has found out for it.
 *
 * @param held the units that the catalog holds for the request
 * @param bought the order that the request cancels
 */
public record SaleStep(SaleRequest request, @Nullable Held held, @Nullable BoughtOrder bought)
    implements CborRecord {
  /**
   * A granted hold.
   *
   * @param askedAtMs a time that the log had reached before the leader asked for the hold
   * @param random 128 secret bits for the id of a new checkout
   */
  public record Held(UUID holdId, long askedAtMs, UUID random, List<BasketHold.Terms> terms) {}
}
