package toystore.frontend.leader;

import toystore.internal.http.ApiException;

/** What one attempt has found out about a request. */
public sealed interface Attempt<A> {
  /** The final answer of the leader. It also decides all earlier attempts. */
  record Decided<A>(A answer) implements Attempt<A> {}

  /** Like {@link Decided}, if the answer is an error. */
  record Rejected<A>(ApiException error) implements Attempt<A> {}

  /** The attempt may or may not have had an effect. */
  record Undecided<A>(String why) implements Attempt<A> {}

  /**
   * A node has refused to look at this attempt, and will probably refuse the next one too. This
   * says nothing about an earlier leader that the same message may have reached.
   */
  record Refused<A>(String why) implements Attempt<A> {}
}
