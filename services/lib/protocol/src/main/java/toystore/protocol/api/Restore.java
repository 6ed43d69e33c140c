package toystore.protocol.api;

/**
 * A restore of the store, or a loss that its operator has accepted. What happened between the
 * backup and the restore is lost.
 *
 * @param firstOrder the first order number that the store has given again, or will give again
 * @param timeMs when the restored store began to run, or when the loss was accepted, in
 *     milliseconds since 1970
 */
public record Restore(long firstOrder, long timeMs) {
  /** Whether a client that has read up to this order before the restore has read lost orders. */
  public boolean concerns(long lastOrder) {
    return lastOrder >= firstOrder;
  }
}
