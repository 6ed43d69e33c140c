package toystore.pages.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import toystore.frontend.FrontendFixtures;
import toystore.tests.support.http.EventReader;

/** Many clients request a long history of orders and never read it. */
@Isolated("it measures the heap")
@Timeout(120)
@Tag("slow")
class StreamMemoryTest {
  /** Each is sent pages of 1 MB, which together are more than twice what the heap may grow. */
  private static final int SILENT_CLIENTS = 24;

  private static final int READING_CLIENTS = 8;

  /** More than the operating system buffers for a client that does not read. */
  private static final int ORDERS = 12_000;

  private static final Duration NEVER = Duration.ofMinutes(2);
  private static final int NAME_LENGTH = 1_000;
  private static final long MAX_EVENTS = 4 << 20;

  /** What the connections themselves may occupy in addition to the events. */
  private static final long MAX_CONNECTIONS = SILENT_CLIENTS * (100L << 10);

  private final StreamTestData store = new StreamTestData(FrontendFixtures.SHIPPED);
  private final List<Socket> silent = new ArrayList<>();

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private void openSilentStream(URI url) throws IOException {
    Socket socket = new Socket();
    silent.add(socket);
    socket.setReceiveBufferSize(4 << 10);
    socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
    socket
        .getOutputStream()
        .write(
            "GET /streams/orders?after=-1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Reads all orders. Resumes after the last one if the server ends the stream.
   *
   * @return the number of streams that were opened
   */
  private static int readAllOrders(FrontendFixtures.Server server)
      throws IOException, InterruptedException {
    long last = -1;
    int opened = 0;
    while (last < ORDERS - 1) {
      opened++;
      try (EventReader stream =
          server.open("/streams/orders", "Last-Event-ID", Long.toString(last))) {
        for (EventReader.Event e = stream.next(); e != null; e = stream.next()) {
          if (e.name().equals("order")) {
            assertThat(Long.parseLong(e.id())).isEqualTo(++last);
          }
          if (last == ORDERS - 1) {
            return opened;
          }
        }
      }
    }
    return opened;
  }

  @Test
  @DisplayName("Clients that do not read cannot fill the heap, and others still get every order")
  void silentClientsCannotFillTheHeap() throws Exception {
    store.rename("x".repeat(NAME_LENGTH));
    store.place(ORDERS);
    try (EventStreams streams =
            store.streams(
                new EventStreams.Limits(
                    SILENT_CLIENTS + 1, 1 << 20, MAX_EVENTS, Duration.ofMillis(50), NEVER));
        var server = new FrontendFixtures.Server(StreamTestData.routesOf(streams))) {
      long before = usedHeap();
      for (int i = 0; i < SILENT_CLIENTS; i++) {
        openSilentStream(server.url(""));
      }

      // All clients get their pages in turns, so the silent clients now accept no more.
      readAllOrders(server);

      assertThat(usedHeap() - before).isLessThan(2 * MAX_EVENTS + MAX_CONNECTIONS);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  @DisplayName("Clients that read are not cut off, even if their events fill the memory")
  void clientsThatReadAreNotCutOff() throws Exception {
    store.place(ORDERS);
    try (EventStreams streams =
            store.streams(new EventStreams.Limits(READING_CLIENTS, 1 << 20, 0, NEVER, NEVER));
        var server = new FrontendFixtures.Server(StreamTestData.routesOf(streams));
        ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> streamsOpened =
          IntStream.range(0, READING_CLIENTS)
              .mapToObj(i -> readers.submit(() -> readAllOrders(server)))
              .toList();
      for (Future<Integer> opened : streamsOpened) {
        assertThat(opened.get(60, TimeUnit.SECONDS)).isEqualTo(1);
      }
    }
  }
}
