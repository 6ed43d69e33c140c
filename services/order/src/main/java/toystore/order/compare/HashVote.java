package toystore.order.compare;

import static java.util.stream.Collectors.groupingBy;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.OrderHead;
import toystore.internal.message.ReplicaHashes;

/**
 * Decides whether this order replica has diverged from its group, by comparing the running hashes
 * of the orders and of the journal.
 *
 * <p>The replica differs if a majority of the group agrees on hashes other than its own at the same
 * {@link Position}. That verdict stays until later answers show that no such majority can exist. So
 * the verdict does not change merely because a replica of that majority stops answering.
 *
 * <p>Only one thread may use an instance.
 */
final class HashVote {
  /**
   * A point at which replicas compare their hashes, given as a count of orders and a count of
   * journal records.
   */
  record Position(long orders, long records) {}

  @FunctionalInterface
  interface Replicas {
    /**
     * Returns the running hashes of a replica, or null if the replica does not answer or lacks the
     * rows at that position.
     *
     * @param at the position of the wanted hashes, or null for the replica's newest hashes
     */
    @Nullable ReplicaHashes hashes(String replica, @Nullable Position at);
  }

  private final String self;
  private final Replicas replicas;

  /**
   * The position at which this replica was found to differ, or null if it does not differ. Later
   * comparisons use this position or a later one, because the hashes at an earlier position may be
   * equal despite the difference.
   */
  private @Nullable Position differsAt;

  HashVote(String self, Replicas replicas) {
    this.self = self;
    this.replicas = replicas;
  }

  /** Asks the other members, and returns whether this replica differs. */
  boolean differsFrom(List<String> others) {
    int majority = (others.size() + 1) / 2 + 1;
    ReplicaHashes own = replicas.hashes(self, null);
    if (others.size() < majority) {
      differsAt = null;
    } else if (own != null) {
      List<OrderHead> heads = ask(others, null, own);
      long index = own.head().index();
      List<OrderHead> atSameIndex = heads.stream().filter(head -> head.index() == index).toList();
      if (index != ReplicaHashes.NO_INDEX && atSameIndex.size() >= majority) {
        // Enough replicas are at the same Raft log index as this replica, so compare the newest
        // hashes. They reveal even a missing last row or an extra row. The other branch cannot
        // detect these, because it compares the replicas at equal row counts.
        count(own.head(), atSameIndex, others.size(), majority);
      } else if (!heads.isEmpty()) {
        Position at = comparisonPosition(own.head(), heads, majority);
        ReplicaHashes earlier = replicas.hashes(self, at);
        if (earlier != null) {
          count(earlier.head(), ask(others, at, own), others.size(), majority);
        }
      }
    }
    return differsAt != null;
  }

  private List<OrderHead> ask(List<String> others, @Nullable Position at, ReplicaHashes own) {
    return others.stream()
        .flatMap(other -> Stream.ofNullable(replicas.hashes(other, at)))
        .filter(own::isComparableTo)
        .map(ReplicaHashes::head)
        .toList();
  }

  private Position comparisonPosition(OrderHead own, List<OrderHead> heads, int majority) {
    Position least = differsAt == null ? new Position(0, 0) : differsAt;
    return new Position(
        Math.max(least.orders, reached(own, heads, majority, OrderHead::orders)),
        Math.max(least.records, reached(own, heads, majority, OrderHead::records)));
  }

  /**
   * Returns the highest count of orders or records that this replica and at least {@code majority}
   * other replicas have reached. If fewer replicas have answered, returns the highest count that
   * this replica and all of them have reached.
   */
  private static long reached(
      OrderHead own, List<OrderHead> heads, int majority, ToLongFunction<OrderHead> count) {
    long[] ascending = heads.stream().mapToLong(count).sorted().toArray();
    return Math.min(count.applyAsLong(own), ascending[Math.max(0, ascending.length - majority)]);
  }

  /**
   * Updates the verdict in {@link #differsAt} from the other replicas' hashes at one position. This
   * replica differs if a majority agrees on other hashes. If such a majority is possible only
   * together with the replicas that did not answer, the previous verdict stays.
   */
  private void count(OrderHead own, List<OrderHead> answers, int others, int majority) {
    List<OrderHead> against =
        answers.stream()
            .filter(answer -> !answer.hasSameRows(own))
            .collect(groupingBy(answer -> answer.orderHash() + answer.recordHash()))
            .values()
            .stream()
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    if (against.size() >= majority) {
      OrderHead right = against.getFirst();
      differsAt =
          new Position(
              Math.max(own.orders(), right.orders()), Math.max(own.records(), right.records()));
    } else if (against.size() + others - answers.size() < majority) {
      differsAt = null;
    }
  }
}
