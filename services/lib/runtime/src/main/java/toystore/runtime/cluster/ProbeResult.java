package toystore.runtime.cluster;

import toystore.internal.message.NodeStatus;

/** The result of a status request to a node. */
public sealed interface ProbeResult {
  record Answered(NodeStatus status) implements ProbeResult {}

  /** Nothing listens at the node's address. */
  record Refused() implements ProbeResult {}

  /**
   * The node did not send a valid answer in time, but its process might be running.
   *
   * @param untrusted whether the request failed because one side rejected the other side's
   *     certificate
   */
  record Silent(String why, boolean untrusted) implements ProbeResult {
    public Silent(String why) {
      this(why, false);
    }
  }
}
