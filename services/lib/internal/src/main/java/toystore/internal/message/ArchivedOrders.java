package toystore.internal.message;

import java.util.Map;
import toystore.internal.codec.RunningHash;

/**
 * An order replica's summary of the orders that were archived and dropped, as {@code GET /archive}
 * returns it. These orders are always the oldest orders of the store.
 *
 * @param count the number of archived orders, and so the number of the first order that the replica
 *     still has
 * @param hash the running hash of the last archived order, or the hash of an empty log, in
 *     lower-case hex
 * @param checksum a checksum of all data that the replica still keeps about the archived orders
 * @param quantities the quantity of each product in the archived orders, by canonical name
 */
public record ArchivedOrders(long count, String hash, long checksum, Map<String, Long> quantities) {
  /** The summary of a replica that has not dropped any orders. */
  public static final ArchivedOrders NONE = new ArchivedOrders(0, RunningHash.START, 0, Map.of());

  /** The largest number of orders that one request, and so one log entry, may drop. */
  public static final int MAX_DROPPED = 1_000;

  /**
   * The first order that must not be archived. All later orders must then stay in the store too.
   *
   * @param reason why the order is still needed, as a sentence for the operator
   */
  public record Needed(long order, String reason) {}

  public ArchivedOrders {
    quantities = Map.copyOf(quantities);
  }
}
