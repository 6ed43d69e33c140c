package toystore.client.cluster;

import toystore.protocol.message.NodeStatus;

/** The result of a status request to a node. */
public sealed interface ProbeResult {
  record Answered(NodeStatus status) implements ProbeResult {}

  /** Nothing listens at the node's address. */
  record Refused() implements ProbeResult {}

  /** The node did not send a valid answer in time, but its process might be running. */
  record Silent(String why) implements ProbeResult {}
}
