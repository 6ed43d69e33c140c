package toystore.node.overload;

import toystore.settings.JvmProfile;

/**
 * The part of the heap that a node may use for its clients. The limits on connections and buffers
 * are computed from it. If a front end and replicas run in one process, this is only the front
 * end's part, because clients must not fill the heap that the replicas need.
 */
public final class ClientHeap {
  private ClientHeap() {}

  /** Returns the size of this part in bytes. In a process with one node, that is the whole heap. */
  public static long bytes() {
    long whole = Runtime.getRuntime().maxMemory();
    return Math.min(whole, Long.getLong(JvmProfile.FRONT_END_HEAP, whole));
  }
}
