package toystore.protocol.message;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/**
 * The feature levels. A store has a level once all replicas of both groups have said that they know
 * it. Before that, nobody logs or sends what came with it (docs/internals/design/checkout.md).
 *
 * <p>The first archiving also needs level 1.
 */
public final class FeatureLevel {
  /** Purchases without a customer. The journal has not begun. */
  public static final int NONE = 0;

  /** Checkouts, cancellations, corrections of stock, and tokens and keys in the log. */
  public static final int CHECKOUTS = 1;

  /** The journal has an extension without its checkout, and their number is limited. */
  public static final int SMALL_EXTENSIONS = 2;

  /** The catalog checks limits before it holds, and refills no product with open holds. */
  public static final int HELD_STOCK = SMALL_EXTENSIONS;

  /**
   * Pools, sale times and queues. A late payment accepts a lower total, and its refusal has a
   * cause.
   */
  public static final int POOLS = 3;

  /** Tickets, admissions, refunds of chosen tickets or amounts, and tokens with the role door. */
  public static final int TICKETS = 4;

  /**
   * Descriptions, labels of payments, exchanges, call-offs, and products that use more than {@link
   * #POOLS_BEFORE_SEASONS} pools.
   */
  public static final int SEASONS = 5;

  public static final int POOLS_BEFORE_SEASONS = 8;

  /** Refunds follow the way in which an order was paid, and can have several parts. */
  public static final int PAYMENTS = 6;

  /** A request without its optional fields gets the safe outcome, for stock and for money. */
  public static final int SAFE_DEFAULTS = 7;

  /** The highest level that this version knows. */
  public static final int NEWEST = SAFE_DEFAULTS;

  private FeatureLevel() {}

  /** A level as an added field, which is absent while nodes that lack the field may run. */
  public static @Nullable Integer asAdded(int level) {
    return level > CHECKOUTS ? level : null;
  }

  /** The level of a store whose journal has begun or not, given the field of {@link #asAdded}. */
  public static int of(boolean begun, @Nullable Integer added) {
    return begun ? requireNonNullElse(added, CHECKOUTS) : NONE;
  }
}
