package toystore.node.overload;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.concurrency.limits.FixedLimit;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LimitedConnectionsTest {
  private static final int LIMIT = 4;

  /** The connections of this test never use their context. */
  private static final ConnectionContext CONTEXT =
      (ConnectionContext)
          Proxy.newProxyInstance(
              ConnectionContext.class.getClassLoader(),
              new Class<?>[] {ConnectionContext.class},
              (proxy, method, arguments) -> {
                throw new UnsupportedOperationException(method.getName());
              });

  private final List<WaitingConnection> handled = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final Entrance entrance = new Entrance(Set.of("/orders"), 1, Duration.ZERO, nanos::get);
  private final LimitedConnections listener =
      new LimitedConnections(LIMIT, Duration.ofSeconds(1), entrance, new Selector());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void endConnections() {
    threads.shutdownNow();
    threads.close();
  }

  private void connect() {
    connect(listener);
  }

  private void connect(LimitedConnections listener) {
    int before = handled.size();
    arrive(listener);
    await().until(() -> handled.size() > before);
  }

  private void arrive(LimitedConnections listener) {
    ServerConnection connection = listener.connection(CONTEXT);
    threads.submit(() -> {
      connection.handle(FixedLimit.create());
      return true;
    });
  }

  private void fill() {
    for (int i = 0; i < LIMIT; i++) {
      connect();
      nanos.addAndGet(Duration.ofSeconds(100).toNanos());
    }
  }

  @Test
  @DisplayName("Each new connection closes one that waits for its client, the oldest first")
  void longestWaitsEnd() {
    fill();
    for (int i = 0; i < LIMIT; i++) {
      handled.get(i).waited = Duration.ofSeconds(100 - i);
    }

    connect();
    connect();

    assertThat(handled)
        .map(WaitingConnection::hasEnded)
        .containsExactly(true, true, false, false, false, false);
  }

  @Test
  @DisplayName("A new connection waits while the others are busy, in a handshake, or of a node")
  void begunWorkStays() {
    fill();
    handled.get(0).waited = Duration.ofMillis(900);
    handled.get(1).waited = Duration.ofSeconds(20);
    handled.get(1).ofNode = true;
    ConnectionState buyer = requireNonNull(handled.get(2).visit);
    buyer.begin("/orders");
    assertThat(buyer.shouldMakeRoom()).isFalse();

    arrive(listener);

    await().until(buyer::shouldMakeRoom);
    buyer.begin("/checkouts/1/confirm");
    assertThat(buyer.shouldMakeRoom()).as("a connection that confirms stays").isFalse();
    assertThat(handled).hasSize(LIMIT).noneMatch(WaitingConnection::hasEnded);

    handled.get(0).waited = Duration.ofSeconds(2);

    await().until(() -> handled.size() > LIMIT);
    assertThat(handled)
        .map(WaitingConnection::hasEnded)
        .containsExactly(true, false, false, false, false);
  }

  @Test
  @DisplayName("Two listeners share the room, and a cheaper connection takes less of it")
  void listenersShareTheRoom() {
    LimitedConnections cheaper = new LimitedConnections(listener, 2 * LIMIT, new Selector());
    fill();
    for (int i = 0; i < LIMIT; i++) {
      handled.get(i).waited = Duration.ofSeconds(100 - i);
    }

    connect(cheaper);
    connect(cheaper);

    assertThat(handled).filteredOn(WaitingConnection::hasEnded).containsExactly(handled.getFirst());

    connect(cheaper);

    assertThat(handled).filteredOn(WaitingConnection::hasEnded).isEqualTo(handled.subList(0, 2));
  }

  @Test
  @DisplayName("A costly connection gets in as soon as one cheap connection has made room")
  void cheapConnectionsStarveNobody() {
    LimitedConnections cheaper = new LimitedConnections(listener, 4 * LIMIT, new Selector());
    for (int i = 0; i < 4 * LIMIT; i++) {
      connect(cheaper);
    }
    handled.getFirst().endWait();

    connect();

    assertThat(handled).filteredOn(WaitingConnection::hasEnded).hasSize(1);
  }

  private final class WaitingConnection implements ServerConnection, EndableWait {
    private final CountDownLatch end = new CountDownLatch(1);
    volatile Duration waited = Duration.ZERO;

    volatile boolean ofNode;
    volatile @Nullable ConnectionState visit;

    @Override
    public boolean carriesMessages() {
      return ofNode;
    }

    boolean hasEnded() {
      return end.getCount() == 0;
    }

    @Override
    public void handle(Limit requests) throws InterruptedException {
      visit = ConnectionState.current();
      handled.add(this);
      end.await();
    }

    @Override
    public Duration idleTime() {
      return waited;
    }

    @Override
    public void close(boolean interrupt) {
      endWait();
    }

    @Override
    public void endWait() {
      end.countDown();
    }
  }

  private final class Selector implements ServerConnectionSelector {
    @Override
    public int bytesToIdentifyConnection() {
      return 0;
    }

    @Override
    public Support supports(BufferData data) {
      return Support.SUPPORTED;
    }

    @Override
    public Set<String> supportedApplicationProtocols() {
      return Set.of();
    }

    @Override
    public ServerConnection connection(ConnectionContext context) {
      return new WaitingConnection();
    }
  }
}
