package toystore.internal.stored;

/**
 * The feature levels (docs/internals/design/checkout.md). The level of a store says which kinds of
 * log entries it may contain, and by which rules the replicas apply them. A store that serves
 * requests has at least the level {@link #BASE}. The lower levels matter only when a replica
 * applies old entries.
 *
 * <p>A replica halts at an entry that it cannot read, so a release that logs anything new needs a
 * new level. Add a constant with the next number, and assign it to {@link #NEWEST}. Then make sure
 * that nothing new is logged before the store has that level:
 *
 * <ul>
 *   <li>For a request about checkouts, return the level from {@code CheckoutRequest.level}.
 *   <li>For any other entry of the order log, let the order leader check {@code
 *       LevelUpgrade.reaches} before it proposes the entry.
 *   <li>For a change of products, wait for the level in {@code ProductEditor.edit}. The catalog
 *       does not store the level, so its leader must write each decision that depends on the level
 *       into the logged command.
 * </ul>
 */
public final class FeatureLevel {
  /** The store supports only purchases without a customer, and has no journal yet. */
  public static final int NONE = 0;

  /**
   * Adds checkouts, cancellations and corrections of stock. The order log also stores the access
   * tokens, and each client has its own idempotency keys.
   */
  public static final int CHECKOUTS = 1;

  /**
   * When a reservation is extended, the journal stores only the new deadline instead of the whole
   * checkout. The number of extensions of a checkout is limited.
   */
  public static final int SMALL_EXTENSIONS = 2;

  /**
   * Adds pools, sale times and queues. It also changes the rules for late payments, which try to
   * confirm a checkout that has expired. From this level on, a late payment succeeds even if the
   * basket has become cheaper since the reservation. If a late payment is refused, the store
   * records the cause.
   */
  public static final int POOLS = 3;

  /** Adds tickets, admissions, and refunds of chosen tickets or amounts. */
  public static final int TICKETS = 4;

  /**
   * Adds descriptions of products and pools, payment labels such as "cash", exchanges and
   * call-offs.
   */
  public static final int SEASONS = 5;

  /**
   * A refund goes back the way in which the order was paid. The shop refunds the money that it took
   * online, and staff refund the money that they took. So one refund can have several parts.
   */
  public static final int PAYMENTS = 6;

  /**
   * A request that omits its optional fields gets the defaults that are safe for stock and for
   * money. By default, a cancellation refunds the value of its tickets instead of their price, and
   * is refused for tickets that were already admitted.
   */
  public static final int SAFE_DEFAULTS = 7;

  /**
   * Adds these rules:
   *
   * <ul>
   *   <li>An automatic restock skips the products that have reserved units.
   *   <li>The leader repeats the admissions and the replacements of ticket codes that a restore has
   *       dropped. Each repeated change keeps its original time, and a replacement gives the same
   *       code again.
   *   <li>A loss of data that the operator has accepted appears in the list of restores.
   *   <li>The catalog refuses risky sale setups, and gives a new evening a default closing time.
   *   <li>When the store divides an amount of money, each part is a multiple of the currency's
   *       smallest unit.
   *   <li>A part of a refund can be paid back by card.
   *   <li>A request to undo a ticket's admission can specify which admission it means.
   * </ul>
   */
  public static final int SAFE_RESCUES = 8;

  /**
   * The highest level of the previous release. Every running node supports it, even during an
   * upgrade.
   */
  public static final int BASE = SAFE_DEFAULTS;

  /** The highest level that this release supports. */
  public static final int NEWEST = SAFE_RESCUES;

  private FeatureLevel() {}

  /**
   * Returns the level if this release supports it, and throws for a higher level. A replica that
   * continued at an unknown level would apply entries by different rules than the rest of its
   * group.
   */
  public static int requireKnown(int level) {
    if (level > NEWEST) {
      throw new IllegalStateException(
          "the store has feature level %d, but this version knows only the levels up to %d; upgrade this node"
              .formatted(level, NEWEST));
    }
    return level;
  }
}
