package toystore.node.overload;

/**
 * The cost of a request, by which a {@link FairQueue} schedules it.
 *
 * @param subject the thing that the request concerns, such as the id of a checkout. The queue
 *     serves different subjects round-robin
 * @param bytes about how many bytes the request makes a node read or write
 */
public record Cost(Object subject, int bytes) {
  /** Requests with this cost are served in the order of their arrival. */
  public static final Cost NONE = new Cost("", 0);
}
