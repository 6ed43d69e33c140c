package toystore.db.raft.core;

/** Rejects implausibly high terms in messages from other members. */
public final class TermLimit {
  /**
   * The largest amount by which one message may raise the term of this member. Without a limit, a
   * message with an absurdly high term could leave no higher term for later elections.
   *
   * <p>The limit does not lock out a member that returns after a long time. An election raises the
   * term by one, so even a group that held a new election every 50 ms would need seven years to
   * exceed the limit.
   */
  public static final long MAX_TERM_STEP = 1L << 32;

  private TermLimit() {}

  /**
   * Returns whether {@code other} is a plausible term in a message to a member whose term is {@code
   * own}.
   */
  static boolean isPossible(long own, long other) {
    return other >= 0 && other - own <= MAX_TERM_STEP;
  }
}
