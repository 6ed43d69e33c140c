package toystore.node.limit;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the number of connections of a listener. When the limit is exceeded, the listener closes
 * the connection that has been waiting for its client for the longest time. Otherwise, clients that
 * connect and send nothing would lock out all others until their time limit.
 */
public final class LimitedConnections implements ServerConnectionSelector {
  /**
   * The number of connections above the limit that Helidon may accept. Each of them waits for a
   * moment until another connection has ended.
   */
  public static final int MARGIN = 32;

  private final int limit;
  private final ServerConnectionSelector selector;
  private final Set<LimitedConnection> open = ConcurrentHashMap.newKeySet();

  /**
   * Creates a limit for one listener.
   *
   * @param selector handles the connections, which must be instances of {@link EndableWait}
   */
  public LimitedConnections(int limit, ServerConnectionSelector selector) {
    this.limit = limit;
    this.selector = selector;
  }

  @Override
  public int bytesToIdentifyConnection() {
    return selector.bytesToIdentifyConnection();
  }

  @Override
  public Support supports(BufferData data) {
    return selector.supports(data);
  }

  @Override
  public Set<String> supportedApplicationProtocols() {
    return selector.supportedApplicationProtocols();
  }

  @Override
  public ServerConnection connection(ConnectionContext context) {
    return new LimitedConnection(selector.connection(context));
  }

  /**
   * Closes connections until a new one has room. Two new connections can choose the same victim, so
   * one attempt is not enough: the surplus would grow to {@link #MARGIN}, and Helidon would then
   * accept no further connection.
   */
  private void makeRoom() {
    boolean found = true;
    while (found && open.size() >= limit) {
      found = closeLongestWait();
    }
  }

  /** Returns false if no connection waits for its client. */
  private boolean closeLongestWait() {
    LimitedConnection longest = null;
    Duration wait = Duration.ZERO;
    for (LimitedConnection connection : open) {
      Duration current = connection.idleTime();
      if (current.compareTo(wait) > 0) {
        longest = connection;
        wait = current;
      }
    }
    // If no connection waits for its client, the listener is busy, and new clients have to wait.
    if (longest != null
        && open.remove(longest)
        && longest.connection instanceof EndableWait slowest) {
      slowest.endWait();
    }
    return longest != null;
  }

  private final class LimitedConnection implements ServerConnection, InterruptableTask<Void> {
    private final ServerConnection connection;

    LimitedConnection(ServerConnection connection) {
      this.connection = connection;
    }

    @Override
    public void handle(Limit requests) throws InterruptedException {
      makeRoom();
      open.add(this);
      try {
        connection.handle(requests);
      } finally {
        open.remove(this);
      }
    }

    @Override
    public boolean canInterrupt() {
      return connection instanceof InterruptableTask<?> task && task.canInterrupt();
    }

    @Override
    public Void call() {
      throw new UnsupportedOperationException("Helidon calls handle(Limit) instead");
    }

    @Override
    public Duration idleTime() {
      return connection.idleTime();
    }

    @Override
    public void close(boolean interrupt) {
      connection.close(interrupt);
    }
  }
}
