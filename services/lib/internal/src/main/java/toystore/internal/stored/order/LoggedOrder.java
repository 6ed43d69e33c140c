package toystore.internal.stored.order;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ShortOrder;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Added;

/**
 * An order as the order log stores it. The row never changes. Its fields are the columns in H2 and
 * in a backup. {@code GET /log} returns the same fields, and so do the pages with which a replica
 * fetches orders that it has missed.
 *
 * @param placedAtMs the wall clock of the leader that proposed the order, in milliseconds since
 *     1970
 * @param logIndex the Raft index of the entry that placed the order
 * @param hash the running hash of the order log up to and including this row, in lower-case hex
 */
public record LoggedOrder(
    long number,
    UUID orderId,
    UUID holdId,
    String name,
    int quantity,
    long unitPriceCents,
    long productVersion,
    long placedAtMs,
    long logIndex,
    String hash)
    implements PlacedOrder {

  /**
   * Computes the running hash that this order must have, as the {@code README.txt} of a backup
   * describes it. A field that is later added with {@code @Added} is included in the hash
   * automatically.
   *
   * @param before the running hash of the previous order
   */
  public String hashAfter(RunningHash hasher, String before) {
    byte[] text = name.getBytes(UTF_8);
    byte[] added = RecordCodec.addedBytes(this);
    ByteBuffer bytes =
        ByteBuffer.allocate(9 * Long.BYTES + Integer.BYTES + text.length + added.length)
            .putLong(number)
            .putLong(orderId.getMostSignificantBits())
            .putLong(orderId.getLeastSignificantBits())
            .putLong(holdId.getMostSignificantBits())
            .putLong(holdId.getLeastSignificantBits())
            .putLong(unitPriceCents)
            .putLong(productVersion)
            .putLong(placedAtMs)
            .putLong(logIndex)
            .putInt(quantity)
            .put(text)
            .put(added)
            .flip();
    return RunningHash.hex(hasher.next(HexFormat.of().parseHex(before), bytes));
  }

  @Override
  public String proof() {
    return OrderProof.ofHold(holdId);
  }

  @Override
  public boolean refersTo(UUID hold) {
    return holdId.equals(hold);
  }

  @Override
  public boolean matches(PurchaseRequest purchase) {
    return purchase().equals(purchase);
  }

  /** Returns the purchase that placed this order. */
  public PurchaseRequest purchase() {
    return new PurchaseRequest(orderId, canonicalName(), quantity);
  }

  /**
   * Returns the product's name in the normalized form that the catalog uses. Orders from older
   * versions can contain names that are not normalized.
   */
  private String canonicalName() {
    return ProductName.canonical(name);
  }

  public ShortOrder order() {
    return new ShortOrder(number, name, quantity);
  }

  public OrdersSince.Sale sale() {
    return new OrdersSince.Sale(
        number, holdId, canonicalName(), quantity, unitPriceCents, productVersion);
  }

  /**
   * A page of rows, sorted by order number. A page with fewer rows than the requested limit is the
   * last page.
   */
  public record Page(long appliedIndex, List<LoggedOrder> orders) {}

  /**
   * The answer to a request for a fence (a log entry at which replicas are compared).
   *
   * @param index the Raft index of the fence
   * @param orders the number of orders in the log up to the fence
   * @param journal the number of records in the journal up to the fence; null if there are none
   */
  public record Fence(long index, long orders, @Added @Nullable Long journal) {}
}
