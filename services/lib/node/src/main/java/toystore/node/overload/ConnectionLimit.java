package toystore.node.overload;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Computes the maximum number of connections that a node accepts. Without a limit, the connections
 * could exhaust the heap of the node.
 */
public final class ConnectionLimit {
  /**
   * The maximum number of connections to the listener for health and metrics, which has few
   * clients.
   */
  public static final int OF_OBSERVE_LISTENER = 64;

  /**
   * The heap, in bytes, that is planned for each unencrypted connection. This is twice the 30 kB
   * that a busy connection needs at most.
   */
  private static final long HEAP_PER_CONNECTION = 60 << 10;

  /**
   * The heap, in bytes, that is planned for each encrypted connection. Helidon 4.5 allocates
   * additional buffers of 83 kB for each of these connections, even before the client has sent a
   * byte.
   */
  private static final long HEAP_PER_ENCRYPTED_CONNECTION = 240 << 10;

  /** The heap, in bytes, that a node needs under load for everything except its connections. */
  private static final long HEAP_WITHOUT_CONNECTIONS = 32 << 20;

  private static final int LOWEST = 64;
  private static final int HIGHEST = 1 << 20;

  private ConnectionLimit() {}

  /**
   * Returns the maximum number of connections to the API listener of this process, as limited by
   * the heap and by the file descriptors. Each connection needs one file descriptor, and
   * connections may use at most half of all file descriptors.
   *
   * @param encrypted whether the connections are encrypted
   */
  public static int ofThisProcess(boolean encrypted) {
    long byHeap =
        (ClientHeap.bytes() - HEAP_WITHOUT_CONNECTIONS)
            / (encrypted ? HEAP_PER_ENCRYPTED_CONNECTION : HEAP_PER_CONNECTION);
    long byFiles =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount() / 2
            : Long.MAX_VALUE;
    return Math.clamp(Math.min(byHeap, byFiles), LOWEST, HIGHEST);
  }
}
