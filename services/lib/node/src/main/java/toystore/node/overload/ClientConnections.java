package toystore.node.overload;

import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Limits how many connections each client may have at a time. */
public final class ClientConnections {
  private final int limit;
  private final Map<String, Integer> open = new ConcurrentHashMap<>();

  /**
   * @param limit the largest number of connections of one client, or 0 for no limit
   */
  public ClientConnections(int limit) {
    this.limit = limit;
  }

  /** Counts a new connection. Returns false, and does not count it, if the client has too many. */
  public boolean tryOpen(SocketAddress client) {
    if (limit == 0) {
      return true;
    }
    boolean[] permitted = new boolean[1];
    var _ =
        open.compute(
            ClientAddress.of(client),
            (key, count) -> {
              int before = count == null ? 0 : count;
              permitted[0] = before < limit;
              return permitted[0] ? before + 1 : before;
            });
    return permitted[0];
  }

  /** Reports that a connection for which {@link #tryOpen} returned true has ended. */
  public void closed(SocketAddress client) {
    if (limit > 0) {
      var _ =
          open.computeIfPresent(
              ClientAddress.of(client), (key, count) -> count == 1 ? null : count - 1);
    }
  }
}
