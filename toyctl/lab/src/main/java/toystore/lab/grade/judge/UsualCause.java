package toystore.lab.grade.judge;

/**
 * A common programming mistake that explains a finding of the grader. Each mistake has a
 * description and a link to the section of the manual that discusses it.
 */
public enum UsualCause {
  /** The evidence fits several of the listed mistakes, or none of them. */
  UNKNOWN("", ""),
  OTHER_FORM(
      "a route has another path, body or fields than the assignment's, which the keys 'routes', 'purchase' and 'fields' can describe",
      "docs/reference/grading.md#the-three-routes"),
  WRONG_ANSWER(
      "the route's handler throws, or answers from the wrong data",
      "docs/reference/grading.md#the-three-routes"),
  HANGS(
      "a thread waits without a time limit, for a lock or for another node",
      "docs/guides/lessons.md#a-message-is-lost"),
  UNCHECKED_INPUT(
      "a node acts on a purchase that it has not checked, or that another node has refused",
      "docs/guides/lessons.md#an-overselling-race"),
  STALE_CACHE(
      "the front end still has the old stock in its cache, or the sale has not reduced the stock",
      "docs/guides/lessons.md#a-stale-cache"),
  RACE(
      "two threads read and then write the stock or the next number, without a lock around both steps",
      "docs/guides/lessons.md#an-overselling-race"),
  NO_FAILOVER(
      "a node passes on the error of a dead replica, and does not go on without it",
      "docs/guides/lessons.md#the-leader-crashes"),
  NOT_COPIED(
      "the next leader lacks orders, because the old one has copied them late or never",
      "docs/guides/lessons.md#the-leader-crashes"),
  NEVER_COPIED(
      "the leader does not send each order to every replica, or a replica does not write it down",
      "docs/guides/lessons.md#a-follower-crashes"),
  NO_CATCH_UP(
      "a replica does not fetch the orders that it has missed",
      "docs/guides/lessons.md#a-follower-crashes"),
  REPEATED(
      "the front end repeats a purchase at the next leader, after the dead one has taken the stock",
      "docs/guides/lessons.md#a-purchase-in-flight"),
  NOT_ON_DISK(
      "a node has its state only in memory, because it does not write it in time or read it back",
      "docs/guides/lessons.md#the-leader-crashes"),
  NODE_ENDED(
      "the node does not handle an error, which its last lines may show",
      "docs/guides/lessons.md#a-follower-crashes");

  final String text;
  final String lesson;

  UsualCause(String text, String lesson) {
    this.text = text;
    this.lesson = lesson;
  }
}
