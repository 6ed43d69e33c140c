package toystore.runtime.cluster;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.settings.Topology.Node;

/**
 * The outcome of one status request to a node.
 *
 * @param answerMs how long the request took, in milliseconds, even if it failed
 * @param clockAheadMs how many milliseconds the wall clock of the node is ahead of the wall clock
 *     of this process, or null if the node did not answer
 * @param late true if the node has not answered the current request yet, so that this record
 *     repeats the node's answer to an earlier request
 */
public record NodeAnswer(
    Node node, ProbeResult result, double answerMs, @Nullable Long clockAheadMs, boolean late) {

  public NodeAnswer(Node node, ProbeResult result, double answerMs, @Nullable Long clockAheadMs) {
    this(node, result, answerMs, clockAheadMs, false);
  }

  NodeAnswer asLate() {
    return new NodeAnswer(node, result, answerMs, clockAheadMs, true);
  }

  /** Returns the status that the node reported, or null if the request failed. */
  public @Nullable NodeStatus status() {
    return result instanceof ProbeResult.Answered answered ? answered.status() : null;
  }
}
