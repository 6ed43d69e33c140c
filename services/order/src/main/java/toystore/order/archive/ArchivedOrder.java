package toystore.order.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import toystore.db.storage.RunningHash;
import toystore.protocol.api.ProductName;
import toystore.protocol.codec.CborReader;
import toystore.protocol.codec.CborValue;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.message.LoggedOrder;

/**
 * What remains of an archived order. A digest has 64 bits of a SHA-256 hash. That is enough,
 * because a digest is compared only with the holds and purchases that have the same order id.
 *
 * @param holdDigest the digest of the id of the hold
 * @param purchaseDigest the digest of the canonical name of the product and the quantity
 */
public record ArchivedOrder(
    long number, UUID orderId, long productVersion, long holdDigest, long purchaseDigest)
    implements PlacedOrder, CborValue {

  static ArchivedOrder of(LoggedOrder order) {
    return new ArchivedOrder(
        order.number(),
        order.orderId(),
        order.productVersion(),
        digestOfHold(order.holdId()),
        digestOfPurchase(ProductName.canonical(order.name()), order.quantity()));
  }

  @Override
  public boolean refersTo(UUID hold) {
    return holdDigest == digestOfHold(hold);
  }

  @Override
  public boolean matches(String wantedName, int wantedQuantity) {
    return purchaseDigest == digestOfPurchase(wantedName, wantedQuantity);
  }

  static long digestOfHold(UUID hold) {
    return digest(out -> out.id(hold));
  }

  private static long digestOfPurchase(String name, int quantity) {
    return digest(out -> out.text(name).number(quantity));
  }

  static long digest(CborValue value) {
    ByteBuffer bytes = ByteBuffer.wrap(CborWriter.bytes(value));
    return ByteBuffer.wrap(new RunningHash().next(RunningHash.initial(), bytes)).getLong();
  }

  @Override
  public void write(CborWriter out) {
    out.array(5).number(number).id(orderId).number(productVersion);
    out.number(holdDigest).number(purchaseDigest);
  }

  static ArchivedOrder read(CborReader in) throws IOException {
    return in.array(
        5, i -> new ArchivedOrder(i.number(), i.id(), i.number(), i.number(), i.number()));
  }
}
