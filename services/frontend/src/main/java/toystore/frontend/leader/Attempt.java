package toystore.frontend.leader;

import toystore.internal.http.ApiException;

/** The outcome of one attempt to send a request to a leader. */
public sealed interface Attempt<A> {
  /**
   * The leader has given its final answer. This answer is the outcome of the whole request,
   * including all its earlier attempts.
   */
  record Decided<A>(A answer) implements Attempt<A> {}

  /** Like {@link Decided}, but the leader's final answer is an error. */
  record Rejected<A>(ApiException error) implements Attempt<A> {}

  /** The attempt may or may not have had an effect. */
  record Undecided<A>(String why) implements Attempt<A> {}

  /**
   * A node has refused to process this attempt, for example because it is not upgraded yet, and
   * will probably refuse the next attempt too. The request may still have had an effect: the front
   * end may have sent the same message to a previous leader before it tried this node.
   */
  record Refused<A>(String why) implements Attempt<A> {}
}
