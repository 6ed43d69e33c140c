package toystore.node.overload;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number of connections of a listener. When the limit is exceeded, the listener closes
 * the connection that has been waiting for its client for the longest time. Otherwise, clients that
 * connect and send nothing would lock out all other clients until the idle connections time out.
 */
public final class LimitedConnections implements ServerConnectionSelector {
  /**
   * The number of connections above the limit that Helidon may accept. Each of them waits briefly
   * until another connection has ended.
   */
  public static final int MARGIN = 32;

  private static final Duration PAUSE = Duration.ofMillis(50);

  /**
   * The factor by which a connection from another node may stay idle longer than that of a client
   * before it is closed. Nodes get more time, because a node that had to reconnect would queue
   * behind all waiting clients.
   */
  private static final int NODE_IDLE_FACTOR = 30;

  /**
   * The total capacity of all listeners that share a limit. The value is an arbitrary large number.
   * Each open connection takes a part of the capacity, called its weight. The weight is the
   * capacity divided by the maximum number of connections of that connection's listener.
   */
  private static final long CAPACITY = 1L << 50;

  private final long weight;
  private final AtomicLong taken;
  private final long patienceNanos;
  private final Entrance entrance;
  private final AtomicInteger newcomers;
  private final ServerConnectionSelector selector;
  private final Set<LimitedConnection> open;

  /**
   * Creates a limit for one listener.
   *
   * @param patience how long a connection must have waited for its client before it may be closed
   *     to make room. This protects short waits, such as those in a handshake
   * @param selector handles the connections, which must be instances of {@link EndableWait}
   */
  public LimitedConnections(
      int limit, Duration patience, Entrance entrance, ServerConnectionSelector selector) {
    this.patienceNanos = patience.toNanos();
    this.entrance = entrance;
    this.weight = Math.ceilDiv(CAPACITY, limit);
    this.selector = selector;
    this.taken = new AtomicLong();
    this.newcomers = new AtomicInteger();
    this.open = ConcurrentHashMap.newKeySet();
  }

  /**
   * Creates a limit for a second listener. Both listeners share one capacity, because their
   * connections use the same heap and the same file descriptors.
   *
   * @param limit the maximum number of connections of the second listener while the first listener
   *     has no connections
   */
  public LimitedConnections(
      LimitedConnections first, int limit, ServerConnectionSelector selector) {
    this.patienceNanos = first.patienceNanos;
    this.entrance = first.entrance;
    this.weight = Math.ceilDiv(CAPACITY, limit);
    this.selector = selector;
    this.taken = first.taken;
    this.newcomers = first.newcomers;
    this.open = first.open;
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
   * Closes idle connections until there is room for a new connection. Waits if no connection has
   * been idle for long enough. One attempt is not enough, because two new connections can choose
   * the same connection to close.
   */
  private void makeRoom() throws InterruptedException {
    // Admit the connection as soon as any capacity is free, even less than its weight. Otherwise,
    // connections with a low weight would always take the freed capacity before a connection with a
    // high weight fits.
    while (taken.get() >= CAPACITY) {
      if (!closeLongestWait()) {
        newcomers.incrementAndGet();
        try {
          Thread.sleep(PAUSE);
        } finally {
          newcomers.decrementAndGet();
        }
      }
    }
  }

  /**
   * Closes the connection that is most overdue. A connection is overdue when it has waited for its
   * client for longer than it is allowed to. Returns false if no connection is overdue.
   */
  private boolean closeLongestWait() {
    LimitedConnection longest = null;
    long most = 0;
    for (LimitedConnection connection : open) {
      long overdue = connection.overdueNanos();
      if (overdue > most) {
        longest = connection;
        most = overdue;
      }
    }
    if (longest != null
        && longest.releaseCapacity()
        && longest.connection instanceof EndableWait slowest) {
      slowest.endWait();
    }
    return longest != null;
  }

  private final class LimitedConnection implements ServerConnection, InterruptableTask<Void> {
    private final ServerConnection connection;

    private final ConnectionState state = new ConnectionState(entrance, () -> newcomers.get() > 0);

    LimitedConnection(ServerConnection connection) {
      this.connection = connection;
    }

    long overdueNanos() {
      boolean ofNode = connection instanceof EndableWait wait && wait.carriesMessages();
      return state.clientsPart(idleTime().toNanos())
          - (ofNode ? NODE_IDLE_FACTOR : 1) * patienceNanos;
    }

    @Override
    public void handle(Limit requests) throws InterruptedException {
      makeRoom();
      taken.addAndGet(weight);
      open.add(this);
      try {
        var _ =
            ScopedValue.where(ConnectionState.CURRENT, state)
                .call(() -> {
                  connection.handle(requests);
                  return state;
                });
      } finally {
        var _ = releaseCapacity();
      }
    }

    /**
     * Releases the capacity that this connection uses. Returns false if it was already released.
     */
    boolean releaseCapacity() {
      boolean wasOpen = open.remove(this);
      if (wasOpen) {
        taken.addAndGet(-weight);
      }
      return wasOpen;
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
