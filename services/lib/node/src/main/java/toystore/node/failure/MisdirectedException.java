package toystore.node.failure;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node that does not lead receives a request that only the leader of its group may
 * answer. The response has status 421.
 */
public final class MisdirectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable String leader;

  /**
   * Creates the exception for one refused request.
   *
   * @param node the name of the node that refuses the request
   * @param leader the name of the last leader that this node knew, or null if the node knows no
   *     leader
   */
  public MisdirectedException(String node, @Nullable String leader) {
    super(node + " does not lead", null, false, false);
    this.leader = node.equals(leader) ? null : leader;
  }

  /**
   * The name of the last known leader, or null if no leader is known. The result is never the name
   * of the node that refused the request.
   */
  public @Nullable String leader() {
    return leader;
  }
}
