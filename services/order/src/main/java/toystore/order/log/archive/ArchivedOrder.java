package toystore.order.log.archive;

import java.nio.ByteBuffer;
import java.util.UUID;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RunningHash;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;

/**
 * The small row that the store keeps for an order after the order was archived and its full row was
 * dropped. The store needs such a row for each order, because a client that repeats an old
 * idempotency key would otherwise buy twice. The row is sufficient to recognise a repeated
 * purchase, and to tell whether the order used a given hold.
 *
 * <p>The command {@code Archive} replaces the oldest orders by these rows. Each replica first
 * recomputes the running hash of the orders, and changes nothing if it differs from the archive's
 * hash. The leader proposes the command only after the catalog has subtracted these orders from its
 * stock, because the catalog cannot read them once they are dropped.
 *
 * <p>The row stores two digests, each of which consists of 64 bits of a SHA-256 hash. That is
 * enough, because a digest is compared only with the holds and purchases that have the same order
 * id.
 *
 * @param holdDigest the digest of the id of the hold
 * @param purchaseDigest the digest of the product's canonical name, the quantity, and any fields
 *     that later releases have added to the purchase request
 */
public record ArchivedOrder(
    long number, UUID orderId, long productVersion, long holdDigest, long purchaseDigest)
    implements PlacedOrder, CborRecord {

  static ArchivedOrder of(LoggedOrder order) {
    return new ArchivedOrder(
        order.number(),
        order.orderId(),
        order.productVersion(),
        OrderProof.digestOfHold(order.holdId()),
        digestOfPurchase(order.purchase()));
  }

  @Override
  public String proof() {
    return OrderProof.ofDigest(holdDigest);
  }

  @Override
  public boolean refersTo(UUID hold) {
    return holdDigest == OrderProof.digestOfHold(hold);
  }

  @Override
  public boolean matches(PurchaseRequest purchase) {
    return purchaseDigest == digestOfPurchase(purchase);
  }

  private static long digestOfPurchase(PurchaseRequest purchase) {
    byte[] required =
        CborWriter.bytes(out -> out.text(purchase.name()).number(purchase.quantity()));
    byte[] added = RecordCodec.addedBytes(purchase);
    return digest(
        ByteBuffer.allocate(required.length + added.length).put(required).put(added).flip());
  }

  static long digest(CborValue value) {
    return digest(ByteBuffer.wrap(CborWriter.bytes(value)));
  }

  private static long digest(ByteBuffer bytes) {
    return ByteBuffer.wrap(new RunningHash().next(RunningHash.initial(), bytes)).getLong();
  }
}
