package toystore.lab.grade.judge;

/** The mistake that most often leads to a finding, and the lesson about it. */
public enum UsualCause {
  WRONG_ANSWER(
      "a route has another path or other fields than the assignment's, or its handler throws",
      "A follower crashes"),
  UNCHECKED_INPUT(
      "the catalog changes the stock before it has checked that the quantity is from 1 to the stock",
      "An overselling race"),
  STALE_CACHE(
      "the purchase is answered before the front end has removed the product from its cache",
      "A stale cache"),
  RACE(
      "two threads read and then write the stock or the next number, without a lock around both steps",
      "An overselling race"),
  NO_FAILOVER(
      "a node passes on the error of a dead replica, and does not go on without it",
      "The leader crashes"),
  NOT_COPIED(
      "a replica leads without all orders, because the copies come late or it has not caught up",
      "The leader crashes"),
  NO_CATCH_UP(
      "a replica does not fetch exactly the orders that it has missed, or keeps one that only it has",
      "A follower crashes"),
  REPEATED(
      "the front end repeats a purchase at the next leader, after the dead one has taken the stock",
      "A purchase in flight"),
  NOT_ON_DISK(
      "a node keeps its state in memory, writes it late, or resets its file when it starts",
      "The leader crashes"),
  NODE_ENDED(
      "the node does not catch an error of a connection, or cannot read a half-written file",
      "A follower crashes");

  final String text;
  final String lesson;

  UsualCause(String text, String lesson) {
    this.text = text;
    this.lesson = lesson;
  }
}
