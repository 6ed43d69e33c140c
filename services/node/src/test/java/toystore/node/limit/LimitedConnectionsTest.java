package toystore.node.limit;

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
  private final LimitedConnections listener = new LimitedConnections(LIMIT, new Selector());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void endConnections() {
    threads.shutdownNow();
    threads.close();
  }

  private void connect() {
    int before = handled.size();
    ServerConnection connection = listener.connection(CONTEXT);
    threads.submit(
        () -> {
          connection.handle(FixedLimit.create());
          return true;
        });
    await().until(() -> handled.size() > before);
  }

  @Test
  @DisplayName("A new connection closes all waiting connections above the limit, the oldest first")
  void surplusOfConnectionsDoesNotStay() {
    for (int i = 0; i < LIMIT + 3; i++) {
      connect();
    }
    assertThat(handled).as("busy connections stay open").noneMatch(WaitingConnection::hasEnded);
    for (int i = 0; i < handled.size(); i++) {
      handled.get(i).waited = Duration.ofSeconds(100 - i);
    }

    connect();

    assertThat(handled)
        .map(WaitingConnection::hasEnded)
        .containsExactly(true, true, true, true, false, false, false, false);
  }

  private final class WaitingConnection implements ServerConnection, EndableWait {
    private final CountDownLatch end = new CountDownLatch(1);
    volatile Duration waited = Duration.ZERO;

    boolean hasEnded() {
      return end.getCount() == 0;
    }

    @Override
    public void handle(Limit requests) throws InterruptedException {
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
