package toystore.node.overload;

/**
 * What a request costs, for a {@link FairQueue}.
 *
 * @param subject what the request concerns, such as the id of a checkout
 * @param bytes about how many bytes the request makes a node read or write
 */
public record Cost(Object subject, int bytes) {
  /** Requests with this cost are served in the order of their arrival. */
  public static final Cost NONE = new Cost("", 0);
}
