package toystore.toyctl.cluster.process;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.nodes.WaitReason;

/**
 * A node that is ready, or that cannot become ready until the user starts other nodes.
 *
 * @param started whether this program started the node, which is false if the node was already
 *     running
 * @param missed a sentence about the orders that the node fetched from its group when it started,
 *     or null if the node fetched none
 * @param waitsFor the nodes that this node needs and that nobody has started yet, or null if this
 *     node is ready
 */
public record ReadyNode(
    String node,
    String state,
    long pid,
    boolean started,
    @Nullable String missed,
    @Nullable List<String> waitsFor) {
  public String text() {
    if (waitsFor != null) {
      return node
          + (started ? " runs, pid " : " was already running, pid ")
          + pid
          + (", and waits for " + WaitReason.enumerate(waitsFor))
          + (waitsFor.size() == 1 ? ", which does not run" : ", which do not run");
    }
    return node
        + (started ? " is " : " was already running and is ")
        + state
        + ", pid "
        + pid
        + (missed == null ? "" : "; " + missed);
  }
}
