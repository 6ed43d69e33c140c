package toystore.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import toystore.protocol.api.ProductName;
import toystore.protocol.message.LoggedOrder;

/**
 * Checks consecutive orders against their running hash, as the file {@code README.txt} of a backup
 * describes it, and adds up their quantities. Not thread-safe.
 */
public final class OrderChain {
  private static final int HASH_BYTES = 16;

  private final MessageDigest digest = BackupFiles.sha256();
  private final Map<String, Long> quantities = new HashMap<>();
  private long next;
  private String hash;

  /**
   * Begins before an order.
   *
   * @param first the number of this order
   * @param hash the running hash of the previous order, in lower-case hex
   */
  public OrderChain(long first, String hash) {
    this.next = first;
    this.hash = hash;
  }

  /**
   * Adds the next order.
   *
   * @throws IOException if the order has another number, or does not match its running hash
   */
  public void add(LoggedOrder order) throws IOException {
    if (order.number() != next) {
      throw new IOException("order " + next + " is missing; the next is " + order.number());
    }
    if (!hashOf(order).equals(order.hash())) {
      throw new IOException("order " + next + " does not match its running hash");
    }
    quantities.merge(ProductName.canonical(order.name()), (long) order.quantity(), Long::sum);
    hash = order.hash();
    next++;
  }

  /** The running hash that an order must have if it is the next one. */
  public String hashOf(LoggedOrder order) {
    digest.update(HexFormat.of().parseHex(hash));
    digest.update(
        ByteBuffer.allocate(9 * Long.BYTES + Integer.BYTES)
            .putLong(order.number())
            .putLong(order.orderId().getMostSignificantBits())
            .putLong(order.orderId().getLeastSignificantBits())
            .putLong(order.holdId().getMostSignificantBits())
            .putLong(order.holdId().getLeastSignificantBits())
            .putLong(order.unitPriceCents())
            .putLong(order.productVersion())
            .putLong(order.placedAtMs())
            .putLong(order.logIndex())
            .putInt(order.quantity())
            .flip());
    return HexFormat.of().formatHex(digest.digest(order.name().getBytes(UTF_8)), 0, HASH_BYTES);
  }

  /** The number that the next order must have. */
  public long next() {
    return next;
  }

  /** The running hash of the last order. */
  public String hash() {
    return hash;
  }

  /** The quantity of each product in the orders that were added, by canonical name. */
  public Map<String, Long> quantities() {
    return Map.copyOf(quantities);
  }
}
