package toystore.catalog.hold;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Hold;

/**
 * An open hold: its units are set aside, and are neither sold, reserved nor released yet.
 *
 * @param name the name of the product or pool
 * @param version the version that the product got when the hold was made
 * @param heldAtMs the time of the Raft log's clock when the hold was made, in milliseconds since
 *     1970
 * @param orderId the order that the hold was made for; null if an older release created the hold
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record HoldRow(
    UUID holdId,
    String name,
    int quantity,
    long unitPriceCents,
    long version,
    long heldAtMs,
    @Nullable UUID orderId) {

  public HoldRow withName(String newName) {
    return new HoldRow(holdId, newName, quantity, unitPriceCents, version, heldAtMs, orderId);
  }

  public Hold.InDoubt inDoubt() {
    return new Hold.InDoubt(holdId, orderId);
  }
}
