package toystore.internal.stored;

/**
 * The feature levels (docs/internals/design/checkout.md). A store that serves has at least {@link
 * #BASE}. The lower levels only say by which rules a replica applies old entries.
 *
 * <p>A replica halts at an entry that it cannot read, so a release that logs anything new needs a
 * level. Add the next number, and make it {@link #NEWEST}. Return it from {@code
 * CheckoutRequest.level}, or let the order leader ask {@code LevelUpgrade.reaches} before it
 * proposes the new entry. For a change of products, wait for it in {@code ProductEditor.edit}. The
 * catalog does not store the level, so its leader must put into the command whatever depends on
 * one.
 */
public final class FeatureLevel {
  /** Purchases without a customer. The journal has not begun. */
  public static final int NONE = 0;

  /** Checkouts, cancellations, corrections of stock, and tokens and keys in the log. */
  public static final int CHECKOUTS = 1;

  /** The journal has an extension without its checkout, and their number is limited. */
  public static final int SMALL_EXTENSIONS = 2;

  /**
   * Pools, sale times and queues. A late payment accepts a lower total, and its refusal has a
   * cause.
   */
  public static final int POOLS = 3;

  /** Tickets, admissions, and refunds of chosen tickets or amounts. */
  public static final int TICKETS = 4;

  /** Descriptions, labels of payments, exchanges and call-offs. */
  public static final int SEASONS = 5;

  /** Refunds follow the way in which an order was paid, and can have several parts. */
  public static final int PAYMENTS = 6;

  /**
   * A request without its optional fields gets the safe outcome, for stock and for money. A
   * cancellation refunds the value of its tickets, not their price, and refuses used ones.
   */
  public static final int SAFE_DEFAULTS = 7;

  /**
   * A refill skips the products that have reserved units. A change of a ticket that a restore has
   * dropped is repeated with its code and its time. An accepted loss is listed like a restore. The
   * catalog refuses risky set-ups, and gives a new evening a close. Sums are divided in the
   * smallest unit of the currency, and a refund can have a part by card. An undo can name its
   * admission.
   */
  public static final int SAFE_RESCUES = 8;

  /** The highest level that every running node knows. */
  public static final int BASE = SAFE_DEFAULTS;

  /** The highest level that this version knows. */
  public static final int NEWEST = SAFE_RESCUES;

  private FeatureLevel() {}

  /**
   * Returns a level that this version knows, and throws for a higher one. A replica that went on
   * would apply entries by other rules than the rest of its group.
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
