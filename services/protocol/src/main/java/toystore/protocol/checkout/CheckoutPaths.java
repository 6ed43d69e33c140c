package toystore.protocol.checkout;

/** The paths between the processes of a store that came with checkouts. Older nodes lack all. */
public final class CheckoutPaths {
  /** The order leader decides {@link CheckoutRequest}s. */
  public static final String REQUESTS = "/sale-requests";

  /** Like {@link #REQUESTS}, for a front end that can read the answers about pools and queues. */
  public static final String POOL_REQUESTS = "/pool-requests";

  /** Like {@link #POOL_REQUESTS}, for cancellations with the fields that came with tickets. */
  public static final String REFUND_REQUESTS = "/refund-requests";

  /** Like {@link #REFUND_REQUESTS}, for a front end that knows exchanges and {@link PaidBy}. */
  public static final String SEASON_REQUESTS = "/season-requests";

  /** Like {@link #CHANGES}, for a front end that knows pools and sale times. */
  public static final String POOL_EDITS = "/pool-edits";

  /** The catalog leader returns {@link toystore.protocol.checkout.PoolChanges}. */
  public static final String POOL_CHANGES = "/pool-changes";

  /** The order leader returns {@link StockMove}s. */
  public static final String MOVES = "/stock-moves";

  /** The catalog leader follows the journal and grants {@link BasketHold}s. */
  public static final String HOLDS = "/basket-holds";

  /** The catalog leader makes those changes of products that older versions do not know. */
  public static final String CHANGES = "/stock-changes";

  /** Every order replica returns the records that it has. */
  public static final String JOURNAL = "/journal";

  /** Every order replica returns a {@link RevenuePage}. */
  public static final String SALES = "/sales-pages";

  /** Like {@link #SALES}, with a label of {@link PaidBy} or an empty text as each line's name. */
  public static final String TAKINGS = "/takings-pages";

  /** Every replica answers with the highest feature level that it knows, or {@code true} for 1. */
  public static final String KNOWN = "/knows-checkouts";

  /** Comes before a public path to request its full view. Older nodes would ignore a parameter. */
  public static final String FULL = "/full";

  /** Like {@link #FULL}, for the view {@code all}. */
  public static final String ALL = "/all";

  /** The parameter that adds cancelled units and proofs to full orders. Old replicas ignore it. */
  public static final String WITH_CANCELLED = "cancelled";

  /** Comes before the path of a list of products or pools with a filter, for the same reason. */
  public static final String FILTERED = "/filtered";

  /** Comes before a path if the request has a description or a group, for the same reason. */
  public static final String DESCRIBED = "/described";

  /** The status with which a node says that not all replicas are upgraded. Nobody retries it. */
  public static final int NOT_UPGRADED = 501;

  private CheckoutPaths() {}
}
