package toystore.node.overload;

import toystore.settings.JvmProfile;

/**
 * The part of the heap from which the limits for clients are computed. In a process with several
 * nodes, clients must not fill the heap that the replicas need.
 */
public final class HeapShare {
  private HeapShare() {}

  /** The size in bytes. It is the whole heap in a process with one node. */
  public static long ofClients() {
    long whole = Runtime.getRuntime().maxMemory();
    return Math.min(whole, Long.getLong(JvmProfile.FRONT_END_HEAP, whole));
  }
}
