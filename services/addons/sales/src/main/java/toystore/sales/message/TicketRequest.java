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

/** A change of a ticket that a front end passes to the order leader. It can be repeated safely. */
public sealed interface TicketRequest extends CborRecord {
  UUID keyId();

  long order();

  int unit();

  /** The name of the client, if it has one. */
  @Nullable String by();

  default RequestKey key() {
    return new RequestKey(keyId(), CheckoutIds.digest(this));
  }

  /**
   * Admits the holder of a code at a place, or undoes that.
   *
   * @param admission the time of the admission that an undo means, or null for the present one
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
   * One call of a front end.
   *
   * @param budgetMs how long the front end waits for the answers
   * @param proofs the leader executes the batch only if all are right; null if there are none
   */
  record Batch(
      long budgetMs, List<TicketRequest> requests, @Added @Nullable List<OrderProof> proofs)
      implements CborRecord {}
}
