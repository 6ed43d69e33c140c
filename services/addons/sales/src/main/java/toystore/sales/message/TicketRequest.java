package toystore.sales.message;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.RequestKey;
import toystore.protocol.api.Added;

/**
 * A request to change a ticket, which a front end passes to the order leader. It is safe to repeat.
 */
public sealed interface TicketRequest extends CborRecord {
  UUID keyId();

  long order();

  int unit();

  /** Returns the name of the client, or null if it has none. */
  @Nullable String by();

  default RequestKey key() {
    return new RequestKey(keyId(), CheckoutIds.digest(this));
  }

  /**
   * Admits the holder of a code at the door {@code at}, or undoes that admission.
   *
   * @param admission the time of the admission to undo, or null to undo the ticket's current
   *     admission at this door
   */
  @CborTag(0)
  record Scan(
      UUID keyId,
      TicketCode code,
      String at,
      boolean undo,
      @Nullable String by,
      @Added @Nullable String admission)
      implements TicketRequest {
    @Override
    public long order() {
      return code.order();
    }

    @Override
    public int unit() {
      return code.unit();
    }
  }

  /** Gives a ticket a new code. */
  @CborTag(1)
  record Replace(UUID keyId, long order, int unit, @Nullable String by) implements TicketRequest {}

  /**
   * The requests that a front end sends in one call.
   *
   * @param budgetMs how long the front end waits for the answers
   * @param proofs the proofs of orders that the clients have sent, or null if there are none. The
   *     leader executes the batch only if all of them are valid
   */
  record Batch(
      long budgetMs, List<TicketRequest> requests, @Added @Nullable List<OrderProof> proofs)
      implements CborRecord {}
}
