package toystore.internal.message.purchase;

/**
 * The leader's answer to any write whose outcome it does not know. The write may or may not have
 * had an effect, so the front end repeats it with the same key.
 */
public interface UndecidedAnswer {
  /**
   * Returns why the outcome is unknown. The client gets this text if the outcome is still unknown
   * at the request's deadline.
   */
  String why();
}
