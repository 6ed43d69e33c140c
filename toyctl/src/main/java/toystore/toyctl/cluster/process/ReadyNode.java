package toystore.toyctl.cluster.process;

import org.jspecify.annotations.Nullable;

/**
 * A node that is ready.
 *
 * @param started whether this program started the node, which is false if the node was already
 *     running
 * @param missed a sentence about the orders that the node fetched from its group when it started,
 *     or null if the node fetched none
 */
public record ReadyNode(
    String node, String state, long pid, boolean started, @Nullable String missed) {
  public String text() {
    return node
        + (started ? " is " : " was already running and is ")
        + state
        + ", pid "
        + pid
        + (missed == null ? "" : "; " + missed);
  }
}
