package toystore.lab.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a benchmark does not blame the store for what its own clients do. */
@Timeout(60)
class BenchRunTest {
  private static final int BACKLOG = 10;
  private static final int LIMIT_MS = 20_000;
  private static final byte[] OK =
      "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1);

  @AutoClose
  private final ServerSocket server =
      new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());

  BenchRunTest() throws IOException {
    server.setSoTimeout(LIMIT_MS);
  }

  private Future<BenchReport> start(
      int clients, double rate, Duration duration, BooleanSupplier endsEarly) {
    BenchRun bench =
        new BenchRun(
            List.of("http://127.0.0.1:" + server.getLocalPort()),
            List.of("Tux"),
            BenchRequest.READ,
            clients,
            rate,
            Duration.ofMillis(LIMIT_MS));
    FutureTask<BenchReport> report = new FutureTask<>(() -> bench.run(duration, endsEarly));
    Thread.ofVirtual().start(report);
    return report;
  }

  @Test
  @DisplayName("All clients connect before they look at their schedule")
  void clientsConnectFirst() throws Exception {
    // A client that looks at its schedule waits here until the test has accepted all connections.
    CompletableFuture<Boolean> ends = new CompletableFuture<>();
    Future<BenchReport> report = start(8, 100, Duration.ofHours(1), ends::join);
    try {
      for (int i = 0; i < 8; i++) {
        server.accept().close();
      }
    } finally {
      ends.complete(true);
    }

    assertThat(report.get().answers()).isEmpty();
  }

  @Test
  @DisplayName("The schedule begins only when the slowest client has tried to connect")
  void scheduleWaitsForAllClients() throws Exception {
    // Nobody accepts connections. Those that exceed the backlog therefore time out after a second.
    long before = System.nanoTime();
    CompletableFuture<Long> firstLookAtSchedule = new CompletableFuture<>();
    BooleanSupplier endsAtOnce =
        () -> {
          firstLookAtSchedule.complete(System.nanoTime());
          return true;
        };

    var _ = start(4 * BACKLOG, 100, Duration.ofHours(1), endsAtOnce).get();

    assertThat(Duration.ofNanos(firstLookAtSchedule.get() - before))
        .isGreaterThan(Duration.ofMillis(900));
  }

  @Test
  @DisplayName(
      "A client disconnects before a pause in which a front end would close the connection")
  void clientDisconnectsBeforeLongPause() throws Exception {
    AtomicBoolean ends = new AtomicBoolean();
    Future<BenchReport> report = start(1, 0.001, Duration.ofHours(1), ends::get);
    try (Socket socket = server.accept()) {
      socket.setSoTimeout(LIMIT_MS);
      BufferedReader request =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      assertThat(request.lines().takeWhile(line -> !line.isEmpty()).toList())
          .contains("GET /products/Tux HTTP/1.1");
      socket.getOutputStream().write(OK);

      assertThat(request.read()).isEqualTo(-1);
    } finally {
      ends.set(true);
    }

    assertThat(report.get().answers()).isEqualTo(Map.of("200", 1L));
  }

  @Test
  @DisplayName("The request of a client that cannot connect counts as unanswered")
  void failedConnectionCountsAsUnanswered() throws Exception {
    server.close();

    BenchReport report = start(1, 0.001, Duration.ofMinutes(1), () -> false).get();

    assertThat(report.answers()).isEqualTo(Map.of("no answer", 1L));
    assertThat(report.failed()).isEqualTo(1);
  }
}
