package toystore.sales.order.ticket;

/** Knows where people are admitted. */
@FunctionalInterface
public interface Doors {
  /** False only if the catalog has last said that this pool has no door. */
  boolean hasDoor(String pool) throws InterruptedException;
}
