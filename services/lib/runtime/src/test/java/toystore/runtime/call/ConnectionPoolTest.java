package toystore.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConnectionPoolTest {
  @Test
  @DisplayName("A returned connection ends the wait for a handshake that hangs")
  void returnedConnectionEndsTheWait() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String authority = "127.0.0.1:" + silent.getLocalPort();
      ConnectionPool pool = new ConnectionPool(NodeAddress.of("https://" + authority), false);
      CompletableFuture<?> grown = pool.grow(10_000);

      pool.putBack(new HttpConnection(NodeAddress.of("http://" + authority), 10_000));

      assertThat(grown).isCompleted();
      pool.closeAll();
    }
  }
}
