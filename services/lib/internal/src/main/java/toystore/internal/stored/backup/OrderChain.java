package toystore.internal.stored.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;

/**
 * Checks consecutive orders against their running hash, as the file {@code README.txt} of a backup
 * describes it, and adds up their quantities. Not thread-safe.
 */
public final class OrderChain {
  private final RunningHash hasher = new RunningHash();
  private final Map<String, Long> quantities = new HashMap<>();
  private long next;
  private String hash;

  /**
   * Creates a chain that begins at a given order.
   *
   * @param first the number of the first order to check
   * @param hash the running hash of the order before it, in lower-case hex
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

  /** Returns the running hash that an order must have if it is the next order. */
  public String hashOf(LoggedOrder order) {
    return order.hashAfter(hasher, hash);
  }

  /** Returns the number that the next order must have. */
  public long next() {
    return next;
  }

  /** Returns the running hash of the last order. */
  public String hash() {
    return hash;
  }

  /** Returns the quantity of each product in the orders that were added, by canonical name. */
  public Map<String, Long> quantities() {
    return Map.copyOf(quantities);
  }
}
