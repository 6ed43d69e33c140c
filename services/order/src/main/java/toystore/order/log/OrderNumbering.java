package toystore.order.log;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.order.PlacedOrder;

/**
 * The rules that decide whether a purchase with a hold becomes an order, as
 * docs/internals/design/purchase.md describes them. They use neither storage nor network, so that a
 * test can explore every sequence of messages with the production code.
 *
 * <p>A <i>tombstone</i> marks a hold that no order may ever use. An {@link OrderLogCommand.Entry}
 * is one purchase for which the catalog has granted a hold.
 */
public final class OrderNumbering {
  private OrderNumbering() {}

  /** The orders and tombstones of a replica at one index of the Raft log. */
  interface LogView {
    /** Returns the number of the next order. */
    long nextNumber();

    /** Returns the order with this id, or null. */
    @Nullable PlacedOrder byOrderId(UUID orderId);

    /** Returns whether this hold has a tombstone. */
    boolean isTombstoned(UUID holdId);

    /** Returns the prune horizon: tombstones from before this time have been deleted. */
    long prunedBeforeMs();

    /**
     * Returns whether new orders may no longer use this order id. At first, a store derives order
     * ids from the idempotency key alone. Later it may switch to deriving them from the key and the
     * client's name; see {@code ClientKeys}. After that switch, all ids of the first kind are
     * outdated.
     */
    default boolean isOutdated(UUID orderId) {
      return false;
    }
  }

  /** The decision whether a purchase becomes an order, and if not, why. */
  sealed interface Decision {}

  /** The purchase becomes the order with this number. */
  record Append(long number) implements Decision {}

  /** The purchase changes nothing, because an order with its order id already exists. */
  record Repeat(PlacedOrder row) implements Decision {}

  /** The purchase changes nothing, because its hold or its order id may not be used any more. */
  record Refuse() implements Decision {}

  static Decision decide(LogView log, OrderLogCommand.Entry entry) {
    PlacedOrder row = log.byOrderId(entry.orderId());
    if (row != null) {
      return new Repeat(row);
    }
    if (isVoid(log, entry.holdId(), entry.askedAtMs()) || log.isOutdated(entry.orderId())) {
      return new Refuse();
    }
    return new Append(log.nextNumber());
  }

  /**
   * Returns whether no order may use a hold. That is the case if the hold has a tombstone. It is
   * also the case if the hold was requested before the prune horizon, because its tombstone may
   * have been deleted.
   */
  static boolean isVoid(LogView log, UUID holdId, long askedAtMs) {
    return log.isTombstoned(holdId) || askedAtMs < log.prunedBeforeMs();
  }

  /**
   * Returns whether the order with this id exists and uses this hold. The catalog asks this about a
   * hold whose outcome it has not learned. The hold was made for this order id, so no other order
   * can use it. If this method returns false, the caller must give the hold a tombstone.
   */
  static boolean settles(LogView log, UUID holdId, UUID orderId) {
    PlacedOrder row = log.byOrderId(orderId);
    return row != null && row.refersTo(holdId);
  }

  /**
   * Returns whether the leader must release the hold that it requested for a purchase, given the
   * purchase's outcome.
   */
  public static boolean releasesOwnHold(OrderLogCommand.Outcome outcome, UUID holdId) {
    return switch (outcome) {
      case OrderLogCommand.Numbered numbered -> false;
      // The Raft log may contain the same purchase twice with the same hold. The existing order
      // then uses this hold, so the hold must not be released.
      case OrderLogCommand.Duplicate duplicate -> !duplicate.row().refersTo(holdId);
      case OrderLogCommand.Voided voided -> true;
    };
  }

  /** Returns the answer to a purchase whose order id already belongs to the order {@code row}. */
  public static PurchaseRequest.Answer replay(PlacedOrder row, PurchaseRequest purchase) {
    return row.matches(purchase)
        ? new PurchaseRequest.Placed(row.number(), row.productVersion(), true, row.proof())
        : new PurchaseRequest.OrderIdReused(row.number());
  }
}
