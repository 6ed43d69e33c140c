package toystore.lab.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.lab.check.RequestProblems.Kind;
import toystore.toyctl.clock.TestClock;

class WorkloadClientTest {
  @RegisterExtension private final TestClock clock = new TestClock();
  private final ApiHttpClient http = new ApiHttpClient();
  private final HttpServer frontEnd;
  private final AtomicInteger requests = new AtomicInteger();
  private volatile long firstNanos;

  WorkloadClientTest() throws IOException {
    frontEnd = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    frontEnd.createContext("/", this::answer);
    frontEnd.start();
  }

  @AfterEach
  void close() {
    http.close();
    frontEnd.stop(0);
  }

  /** Does not respond to the first request, and responds with 503 until two seconds have passed. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      int request = requests.incrementAndGet();
      if (request == 1) {
        firstNanos = clock.nanoTime();
      } else {
        // The second request gets 503 however late it arrives.
        boolean available =
            request > 2 && clock.nanoTime() - firstNanos > 2 * RequestProblems.LONG_WAIT.toNanos();
        byte[] body =
            (available
                    ? "{\"data\":{\"order_number\":0}}"
                    : "{\"error\":{\"code\":503,\"message\":\"no leader\"}}")
                .getBytes(UTF_8);
        exchange.sendResponseHeaders(available ? 200 : 503, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  @Test
  @DisplayName("A client records each failed attempt, but only one long wait for the purchase")
  void failedAttemptsAndTheWaitAreRecorded() throws InterruptedException {
    WorkloadMonitor monitor = new WorkloadMonitor();
    WorkloadClient client =
        new WorkloadClient(
            new Transport(http, List.of("http://127.0.0.1:" + frontEnd.getAddress().getPort()), 0),
            Duration.ofSeconds(60),
            List.of("Tux"),
            WorkloadProfile.BUYERS,
            monitor,
            new Random(1),
            "test-",
            () -> true);

    client.buyWithSharedKey("Tux", 1, "key");

    assertThat(monitor.problems().all())
        .extracting(RequestProblems.Problem::kind)
        .startsWith(Kind.UNANSWERED, Kind.UNAVAILABLE)
        .endsWith(Kind.UNAVAILABLE, Kind.LONG_WAIT)
        .containsOnlyOnce(Kind.LONG_WAIT)
        .hasSize((int) (monitor.unavailable().sum() + monitor.unanswered().sum()) + 1);
    assertThat(monitor.acknowledgements().count()).isEqualTo(1);
  }
}
