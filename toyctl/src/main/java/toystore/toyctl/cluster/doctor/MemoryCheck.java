package toystore.toyctl.cluster.doctor;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import toystore.settings.JvmProfile;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.doctor.Finding.Result;

/** Checks that the nodes of this host fit into its memory, also when their heaps are full. */
final class MemoryCheck {
  /**
   * The estimated memory that one JVM needs outside its heap, for classes, compiled code, stacks
   * and buffers.
   */
  private static final long NON_HEAP_MB = 100;

  private MemoryCheck() {}

  /**
   * Returns the memory of this computer, or the limit of this process's control group if that is
   * lower. The JVM reads this limit from cgroup v1 and v2.
   */
  static long availableBytes() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  static Finding of(JvmProfile profile, List<Node> nodes, boolean oneProcess, long availableBytes) {
    long heaps = nodes.stream().mapToLong(node -> profile.maxHeapBytes(node.role()) >> 20).sum();
    long processes = oneProcess ? nodes.stream().map(Node::host).distinct().count() : nodes.size();
    long needed = heaps + processes * NON_HEAP_MB;
    long available = availableBytes >> 20;
    String facts =
        "this host or its container has "
            + available
            + " MB; its nodes can grow to about "
            + needed
            + " MB, with "
            + heaps
            + " MB of heaps";
    return needed <= available
        ? new Finding("memory", Result.OK, facts)
        : new Finding(
            "memory",
            Result.WARNING,
            facts
                + ", and can then be killed; add memory, or lower the heaps with"
                + (profile.isSmall() ? "" : " jvm.profile: small or")
                + " -Xmx in the settings jvm.*");
  }
}
