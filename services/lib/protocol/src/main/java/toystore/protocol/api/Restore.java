package toystore.protocol.api;

/**
 * A restore of the store from a backup, or a loss of data that the operator has accepted. In both
 * cases, the store has lost its newest changes, and gives the numbers of the lost orders to new
 * orders.
 *
 * @param firstOrder the first order number that the store reuses, or will reuse
 * @param timeMs when the restored store began to run, or when the loss was accepted, in
 *     milliseconds since 1970
 */
public record Restore(long firstOrder, long timeMs) {
  /**
   * Returns whether a client has read orders that the store lost in this restore.
   *
   * @param lastOrder the highest order number that the client had read before the restore
   */
  public boolean concerns(long lastOrder) {
    return lastOrder >= firstOrder;
  }
}
