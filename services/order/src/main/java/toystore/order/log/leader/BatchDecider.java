package toystore.order.log.leader;

import java.util.List;
import toystore.internal.time.Deadline;

/**
 * Decides a batch of requests while this replica is the leader. Deciders can be stacked: the
 * decider of one feature can wrap the decider of another feature.
 */
@FunctionalInterface
public interface BatchDecider<R, A> {
  /** Returns one answer for each request, in order. */
  List<A> decide(List<R> requests, Deadline deadline) throws Exception;
}
