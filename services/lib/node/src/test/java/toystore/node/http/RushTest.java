package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.Entrance;
import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;

/** A listener whose entrance has one place, which a sale keeps until the test lets it end. */
@Execution(ExecutionMode.SAME_THREAD)
class RushTest {
  private static final String SALE =
      "POST /sales HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n";

  private final StoreConfig config = StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  private final Semaphore decisions = new Semaphore(0);
  private final List<Socket> clients = new ArrayList<>();
  private Entrance entrance = Entrance.NONE;
  private @Nullable NodeServer server;

  private void start(Duration patience) {
    entrance = new Entrance(Set.of("/sales"), 1, patience, System::nanoTime);
    server =
        TestServers.start(
            config,
            "frontend",
            new NodeRoutes()
                .limitSalesWith(entrance)
                .post(
                    "/sales",
                    (request, response) -> {
                      byte[] body = request.content().inputStream().readAllBytes();
                      var _ = ConnectionState.current().deadline(Duration.ofSeconds(10));
                      if (body.length == 2 || body.length == 6_000) {
                        decisions.acquire();
                      }
                      response.send();
                    })
                .post("/sales/1/confirm", (_, response) -> response.send()));
  }

  @AfterEach
  void stop() throws IOException {
    decisions.release(100);
    for (Socket client : clients) {
      client.close();
    }
    requireNonNull(server).close();
  }

  private Socket send(String text) throws IOException {
    Socket client = NodeServerTest.connect(config.httpPort(config.node("frontend")));
    clients.add(client);
    client.setSoTimeout(30_000);
    client.getOutputStream().write(text.getBytes(ISO_8859_1));
    return client;
  }

  private static String status(Socket client) throws IOException {
    return new String(client.getInputStream().readNBytes(12), ISO_8859_1).substring(9);
  }

  @Test
  @DisplayName("Confirms and reads pass the sales that wait, however those were sent")
  void othersPass() throws IOException {
    start(Duration.ofMinutes(1));
    Socket first = send(SALE + "{}");
    await().until(decisions::hasQueuedThreads);
    Socket inParts = send(SALE.replace("/sales", "/sales?a=b"));
    Socket inChunks =
        send(
            SALE.replace("Content-Length: 2", "Transfer-Encoding: chunked")
                + "2\r\n{}\r\n0\r\n\r\n");
    await().until(() -> entrance.waiting() == 1);
    inParts.getOutputStream().write("{}".getBytes(ISO_8859_1));
    await().until(() -> entrance.waiting() == 2);

    assertThat(status(send(SALE.replace("/sales", "/sales/1/confirm") + "{}"))).isEqualTo("200");
    assertThat(status(send("GET /status HTTP/1.1\r\nHost: localhost\r\n\r\n"))).isEqualTo("200");

    decisions.release(2);
    assertThat(status(first)).isEqualTo("200");
    assertThat(status(inChunks)).isEqualTo("200");
    decisions.release();
    assertThat(status(inParts)).isEqualTo("200");
  }

  @ParameterizedTest
  @CsvSource({
    "/sales,5000",
    "/sales/,3",
    "/sales//,3",
    "/sales%2f,3",
    "/%2573ales,3",
    "/sales/.,3",
    "/sales/x/..,3",
    "/%5b%73,3",
    "/%73ales,3",
    "/sales;a=b,3",
    "//sales,3",
    "/x/../sales,3",
    "/./sales,3",
    "http://x/sales,3"
  })
  @DisplayName("No padding and no spelling of its path lets a sale pass the line")
  void nobodySkipsTheLine(String path, int length) throws IOException {
    start(Duration.ofMillis(10));
    var _ = send(SALE + "{}");
    await().until(decisions::hasQueuedThreads);

    Socket other =
        send(SALE.replace("/sales", path).replace(": 2", ": " + length) + " ".repeat(length));

    assertThat(status(other)).isIn("503", "404", "400");
  }

  @Test
  @DisplayName("A long sale waits before its body takes memory, and is served afterwards")
  void longSaleWaitsWithoutItsBody() throws IOException {
    start(Duration.ofMinutes(1));
    var _ = send(SALE + "{}");
    await().until(decisions::hasQueuedThreads);

    Socket padded = send(SALE.replace(": 2", ": 5000"));
    await().until(() -> entrance.waiting() == 1);
    padded.getOutputStream().write(new byte[5_000]);
    decisions.release();

    assertThat(status(padded)).isEqualTo("200");
  }

  @Test
  @DisplayName("A long sale gives up its place at once, so it keeps no short one out")
  void longSaleKeepsNoPlace() throws IOException {
    start(Duration.ofMinutes(1));
    var _ = send(SALE.replace(": 2", ": 6000") + " ".repeat(6_000));
    await().until(decisions::hasQueuedThreads);

    assertThat(status(send(SALE.replace(": 2", ": 3") + "{ }"))).isEqualTo("200");
  }

  @Test
  @DisplayName("A client that sends no body, or leaves after its request, keeps no place")
  void slowClientHasNoPlace() throws IOException {
    start(Duration.ofMinutes(1));
    var _ = send(SALE);
    send(SALE + "{}").close();
    await().until(decisions::hasQueuedThreads);
    decisions.release(2);

    assertThat(status(send(SALE + "{}"))).isEqualTo("200");
  }

  @Test
  @DisplayName("A sale that cannot be served in time gets 503 with Retry-After")
  void refusalTellsWhenToReturn() throws IOException {
    start(Duration.ofMillis(10));
    var _ = send(SALE + "{}");
    await().until(decisions::hasQueuedThreads);
    Socket late = send(SALE.replace("Host", "Connection: close\r\nHost") + "{}");

    assertThat(new String(late.getInputStream().readAllBytes(), ISO_8859_1))
        .startsWith("HTTP/1.1 503")
        .containsPattern("Retry-After: [1-5]\r\n")
        .contains("too many buyers wait");
  }
}
