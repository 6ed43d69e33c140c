package toystore.internal.message.purchase;

/**
 * The leader's answer to any write whose outcome it does not know. The write may or may not have
 * had an effect, so the front end repeats it with the same key.
 */
public interface UndecidedAnswer {
  /** The reason, which a client reads if the outcome stays unknown until its deadline. */
  String why();
}
