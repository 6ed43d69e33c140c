package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.ProductPageRequest;
import toystore.internal.message.ProductReadRequest;
import toystore.tests.support.http.RawHttp;
import toystore.tests.support.random.Seeds;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/**
 * Every HTTP listener of the store follows the grammars of RFC 9112 and RFC 9110. Random messages
 * and idle connections harm nobody.
 */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
@Tag("slow")
class RandomRequestsTest {
  /** One request in ten is a valid purchase, and the test needs at least one. */
  private static final int REQUESTS_TO_THE_API = 200;

  private static final int REQUESTS_PER_LISTENER = 40;
  private static final int MESSAGES_PER_LISTENER = 50;

  /** Some of the paths at which nodes answer messages. */
  private static final List<String> MESSAGE_PATHS =
      List.of(
          "/holds",
          "/invalidation",
          "/lease",
          "/lost-files",
          "/orders-since",
          "/product-pages",
          "/product-reads",
          "/purchases",
          "/rejoin",
          "/resolutions",
          "/reads/checkouts/{id}",
          "/reads/full/products/{name}");

  /** A request that follows each tested request, on the same connection. */
  private static final String NEXT = "GET /status HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private static List<Integer> listeners(TestStore store) {
    return Stream.of(
            store.frontEnd(),
            store.catalog(),
            store.orderReplica(1),
            store.orderReplica(2),
            store.orderReplica(3))
        .map(url -> URI.create(url).getPort())
        .flatMap(port -> Stream.of(port, port + TestStore.OBSERVE_OFFSET))
        .toList();
  }

  @Test
  @DisplayName("Each request gets one response, and a refused request changes nothing")
  void eachRequestGetsOneResponse(TestStore store) throws IOException {
    long seed = Seeds.printed();
    RequestGrammar grammar = new RequestGrammar(new Random(seed));
    Map<String, Long> before = store.quantities();
    int purchases = 0;

    for (int port : listeners(store)) {
      boolean api = port == URI.create(store.frontEnd()).getPort();
      for (int i = 0; i < (api ? REQUESTS_TO_THE_API : REQUESTS_PER_LISTENER); i++) {
        RequestGrammar.Request request = grammar.next();
        List<RawHttp.Response> responses =
            RawHttp.exchange(port, request.bytes() + NEXT).stream()
                .filter(response -> response.status() >= 200)
                .toList();

        assertThat(responses)
            .as("seed %d, port %d: %s", seed, port, request)
            .hasSize(request.staysOpen() ? 2 : 1)
            .allSatisfy(RawHttp.Response::assertWellFormed)
            .noneMatch(response -> response.status() == 500);
        int status = responses.getFirst().status();
        if (!request.valid()) {
          assertThat(status).as("seed %d: %s", seed, request).isBetween(400, 505);
        }
        if (status == 200 && responses.getFirst().body().contains("order_number")) {
          purchases++;
        }
      }
    }

    before.merge("Tux", (long) -purchases, Long::sum);
    assertThat(store.quantities()).as("seed %d", seed).isEqualTo(before);
    assertThat(purchases).isPositive();
  }

  @Test
  @DisplayName("Messages with random content are refused, and change nothing")
  void randomMessagesChangeNothing(TestStore store) throws IOException {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    Map<String, Long> before = store.quantities();

    for (int port : listeners(store)) {
      for (int i = 0; i < MESSAGES_PER_LISTENER; i++) {
        byte[] message =
            MessageFrames.request(
                MESSAGE_PATHS.get(random.nextInt(MESSAGE_PATHS.size())), randomBody(random));
        if (random.nextInt(4) == 0) {
          // The length of the frame is wrong, and often very large.
          message[random.nextInt(MessageFrames.LENGTH)] = (byte) random.nextInt();
        }
        byte[] response = exchange(port, message);
        if (response.length > MessageFrames.LENGTH + 1 && response[0] != 'H') {
          assertThat(ByteBuffer.wrap(response).getShort(MessageFrames.LENGTH))
              .as("seed %d, port %d, message %d", seed, port, i)
              .isNotEqualTo((short) 500);
        }
      }
    }

    assertThat(store.quantities()).as("seed %d", seed).isEqualTo(before);
    store.buy("Tux", 1);
  }

  /** A valid query with a few random changes. No valid message with this content changes data. */
  private static byte[] randomBody(Random random) {
    Object query =
        random.nextBoolean()
            ? new ProductReadRequest(List.of("Tux", "Fox"))
            : new ProductPageRequest("Tux", 7);
    byte[] body = MessageCodec.toCbor(query);
    for (int changes = random.nextInt(4); changes > 0; changes--) {
      body[random.nextInt(body.length)] = (byte) random.nextInt();
    }
    return Arrays.copyOf(body, random.nextInt(2) == 0 ? body.length : random.nextInt(100));
  }

  /** Sends a message and reads until the node closes the connection. */
  private static byte[] exchange(int port, byte[] message) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(MessageFrames.preamble());
      socket.getOutputStream().write(message);
      socket.shutdownOutput();
      return socket.getInputStream().readAllBytes();
    } catch (SocketException e) {
      // The node has closed the connection before it has read everything.
      return new byte[0];
    }
  }

  @Test
  @DisplayName("Thousands of connections that send nothing lock out nobody")
  void idleConnectionsLockOutNobody(TestStore store) throws IOException {
    idleConnectionsLockOutNobody(store, store.frontEnd(), 9_000);
    idleConnectionsLockOutNobody(store, store.orderReplica(3), 1_000);
  }

  private static void idleConnectionsLockOutNobody(TestStore store, String node, int count)
      throws IOException {
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        idle.add(new Socket(InetAddress.getLoopbackAddress(), URI.create(node).getPort()));
      }
      assertThat(store.get(node + "/status").status()).isEqualTo(200);
      store.buy("Tux", 1);

      // The requests did not wait until the idle connections had timed out.
      Socket newest = idle.getLast();
      newest.setSoTimeout(1);
      assertThatThrownBy(() -> newest.getInputStream().read())
          .isInstanceOf(SocketTimeoutException.class);
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }
}
