package toystore.db.raft.core;

/** Limits the terms in messages. */
public final class TermLimit {
  /**
   * The largest number by which a message may raise the term of this member. An election raises the
   * term by one. Even a group that held a new election every 50 ms would need seven years to exceed
   * this limit, so a member that returns after a long time is still accepted. A message with an
   * absurd term would otherwise leave no higher term for later elections.
   */
  public static final long MAX_TERM_STEP = 1L << 32;

  private TermLimit() {}

  /** Whether a message may contain this term if the receiver is in the term {@code own}. */
  static boolean isPossible(long own, long other) {
    return other >= 0 && other - own <= MAX_TERM_STEP;
  }
}
