package toystore.pages.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.http.OrderView;
import toystore.internal.codec.Json;
import toystore.tests.support.http.EventReader;

/** The streams over real connections, with a store in memory behind them. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(180)
class EventStreamsTest {
  private static final int MAX_STREAMS = 4;
  private static final long PAUSE_NANOS = 500_000;

  /** A front end without the other routes. */
  private final class FrontEnd implements AutoCloseable {
    final EventStreams streams =
        store.streams(
            new EventStreams.Limits(MAX_STREAMS, 1 << 16, 8 << 20, writeLimit, writeLimit));
    final FrontendFixtures.Server server =
        new FrontendFixtures.Server(StreamTestData.routesOf(streams));

    EventReader open(String path, String... headers) throws IOException, InterruptedException {
      return server.open(path, headers);
    }

    @Override
    public void close() {
      streams.close();
      server.close();
    }
  }

  private final StreamTestData store = new StreamTestData(FrontendFixtures.SHIPPED);
  private Duration writeLimit = Duration.ofMinutes(1);
  private @Nullable FrontEnd started;

  @AfterEach
  void stop() {
    if (started != null) {
      started.close();
    }
  }

  private FrontEnd frontEnd() {
    if (started == null) {
      started = new FrontEnd();
    }
    return started;
  }

  private static ConditionFactory poll() {
    return await().pollInterval(Duration.ofMillis(5));
  }

  @Test
  @DisplayName("A client that resumes at another front end gets every order exactly once")
  void noOrderIsLostAcrossARestart() throws Exception {
    store.place(2_500);
    AtomicBoolean stop = new AtomicBoolean();
    Thread purchases =
        Thread.ofVirtual()
            .start(() -> {
              while (!stop.get()) {
                store.place(7);
                LockSupport.parkNanos(PAUSE_NANOS);
              }
            });
    List<Long> numbers = new ArrayList<>();
    String position = "-1";
    try {
      // A stream can also end because this client is too slow. The client then resumes as well.
      for (int restarts = 0; restarts < 3; ) {
        try (EventReader stream = frontEnd().open("/streams/orders", "Last-Event-ID", position)) {
          assertThat(json(stream.next("start")).get("after").asString()).isEqualTo(position);
          int wanted = 4_000 * (restarts + 1);
          Thread stopping = null;
          for (EventReader.Event e = stream.next(); e != null; e = stream.next()) {
            if (e.name().equals("order")) {
              assertThat(json(e.data()).get("number").asString()).isEqualTo(e.id());
              numbers.add(json(e.data()).get("number").asLong());
              position = e.id();
            } else {
              assertThat(e.name()).isEqualTo("end");
            }
            if (numbers.size() >= wanted && stopping == null) {
              stopping = Thread.ofVirtual().start(frontEnd().streams::close);
            }
          }
          if (stopping != null) {
            stopping.join();
            frontEnd().server.close();
            started = new FrontEnd();
            restarts++;
          }
        }
      }
    } finally {
      stop.set(true);
      purchases.join();
    }
    assertThat(numbers).hasSizeGreaterThanOrEqualTo(12_000);
    for (int i = 0; i < numbers.size(); i++) {
      assertThat(numbers.get(i)).isEqualTo(i);
    }
  }

  @Test
  @DisplayName("If a stream ends while it catches up, the client gets no order after the gap")
  void noGapAtTheEnd() throws Exception {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    OpenStream stream = new OpenStream(new EventQueue(1 << 16), sent, () -> true, Duration.ZERO);
    EventMemory memory = new EventMemory(1 << 16);
    // The client has order 9 and still has to read the orders up to 14 by itself.
    stream
        .queue()
        .offer(
            memory.events("id: 15\nevent: order\ndata: {}\n\n".getBytes(StandardCharsets.UTF_8)));
    stream.queue().end(EventQueue.End.STOPPING);

    new EarlierOrders(store, OrderView.PLAIN, memory, () -> {}).sendUntil(stream, 9, 14);
    stream.sendQueue(OpenStream.KeepAlive.OF_PROGRAM);

    assertThat(sent.toString(StandardCharsets.UTF_8))
        .startsWith("event: end")
        .contains("\"stopping\"");
  }

  @Test
  @DisplayName("A stream begins after the archived orders, and ends if its next order is archived")
  void streamNeverSkipsArchivedOrders() throws Exception {
    store.placeAndArchive(5);
    try (EventReader stream = frontEnd().open("/streams/orders?after=-1")) {
      assertThat(json(stream.next("start")).get("after").asLong()).isEqualTo(3);
      assertThat(json(stream.next("order")).get("number").asLong()).isEqualTo(4);

      store.placeAndArchive(5);

      assertThat(json(stream.next("end")).get("code").asString()).isEqualTo("archived");
    }
  }

  @Test
  @DisplayName("A client that may have read lost orders first learns of each restore")
  void tellsOfRestores() throws Exception {
    store.place(9);
    try (EventReader open = frontEnd().open("/streams/orders")) {
      assertThat(open.next("start")).isEqualTo("{\"after\":8}");
      store.restore(2, 100);
      assertThat(json(open.next("end")).get("code").asString()).isEqualTo("restored");
    }
    store.place(2);
    store.restore(4, 200);
    store.place(2);
    String first = "restored {\"first_order\":2,\"time_ms\":100}";
    String second = "restored {\"first_order\":4,\"time_ms\":200}";
    String start = "start {\"after\":%d,\"restored_ms\":200}";

    assertThat(upToOrder(1)).containsExactly(start.formatted(1), "order 2");
    assertThat(upToOrder(2)).containsExactly(first, start.formatted(2), "order 3");
    assertThat(upToOrder(4)).containsExactly(first, second, start.formatted(4), "order 5");
    assertThat(upToOrder(8)).containsExactly(first, second, start.formatted(3), "order 4");
  }

  private List<String> upToOrder(long resumed) throws Exception {
    List<String> events = new ArrayList<>();
    try (EventReader stream = frontEnd().open("/streams/orders", "Last-Event-ID", "" + resumed)) {
      for (EventReader.Event e = stream.next(); e != null; e = stream.next()) {
        if (e.name().equals("order")) {
          events.add("order " + e.id());
          break;
        }
        events.add(e.name() + " " + e.data());
      }
    }
    return events;
  }

  private static JsonNode json(String data) throws IOException {
    return Json.mapper().readTree(data);
  }

  @Test
  @DisplayName("Without a position, a client gets only new orders, and all clients get the same")
  void newOrdersOnly() throws Exception {
    store.place(3);
    try (EventReader one = frontEnd().open("/streams/orders");
        EventReader other = frontEnd().open("/streams/orders?after=1")) {
      assertThat(json(one.next("start")).get("after").asLong()).isEqualTo(2);
      assertThat(json(other.next("order")).get("number").asLong()).isEqualTo(2);
      store.place(2);
      for (EventReader stream : List.of(one, other)) {
        assertThat(json(stream.next("order")).get("number").asLong()).isEqualTo(3);
        assertThat(json(stream.next("order")).get("number").asLong()).isEqualTo(4);
      }
    }
  }

  @Test
  @DisplayName("A stream stays open while no replica answers, and misses nothing")
  void streamSurvivesAnOutage() throws Exception {
    try (EventReader stream = frontEnd().open("/streams/orders")) {
      assertThat(json(stream.next("start")).get("after").asLong()).isEqualTo(-1);
      store.setAvailable(false);
      store.place(3);
      int before = store.reads();
      poll().until(() -> store.reads() > before);
      store.setAvailable(true);
      for (int number = 0; number < 3; number++) {
        assertThat(json(stream.next("order")).get("number").asLong()).isEqualTo(number);
      }
    }
  }

  @Test
  @DisplayName("The stream of products begins with all products and continues with changed ones")
  void productsThenChanges() throws Exception {
    try (EventReader stream = frontEnd().open("/streams/products")) {
      JsonNode all = json(stream.next("products"));
      assertThat(all.get("all").asBoolean()).isTrue();
      assertThat(all.get("products")).hasSize(2);
      store.place(1);
      JsonNode changed = json(stream.next("products"));
      assertThat(changed.toString())
          .isEqualTo(
              "{\"all\":false,\"products\":[{\"name\":\"Tux\",\"price\":15.99,\"quantity\":99,"
                  + "\"version\":901}]}");
    }
  }

  @Test
  @DisplayName("The stream of nodes tells of a crash and of the new leader")
  void crashAndElection() throws Exception {
    try (EventReader stream = frontEnd().open("/streams?topics=cluster,orders")) {
      assertThat(json(stream.next("cluster")).get("health").asString()).isEqualTo("healthy");
      assertThat(json(stream.next("changes")).toString())
          .contains("order-3 leads the order replicas in term 1");
      store.kill("order-3");
      assertThat(json(stream.next("changes")).toString())
          .contains("order-3 stopped answering: its process has ended")
          .contains("order-2 leads the order replicas in term 2");
      store.place(30);
      JsonNode orders = json(stream.next("orders"));
      while (orders.get("count").asLong() < 30) {
        orders = json(stream.next("orders"));
      }
      assertThat(orders.get("latest")).hasSize(20);
    }
    assertThat(get("/cluster").body()).contains("\"leader\":\"order-2\"");
  }

  @Test
  @DisplayName("Checkouts have fields of their own, and none in a status, which older nodes read")
  void checkoutsAreCountedApartFromPurchases() throws Exception {
    try (EventReader stream = frontEnd().open("/streams?topics=cluster")) {
      JsonNode sample = json(stream.next("history")).at("/samples/0");
      JsonNode cluster = json(stream.next("cluster"));

      assertThat(sample.at("/checkouts/count").asInt()).isEqualTo(3);
      assertThat(sample.get("purchases").isNull()).isTrue();
      assertThat(cluster.at("/checkouts/count").asInt()).isEqualTo(3);
      assertThat(cluster.get("nodes").findValues("checkouts")).isEmpty();
    }
  }

  @Test
  @DisplayName("A page receives a sign of life every second while nothing happens")
  void quietStreamShowsThatItIsAlive() throws Exception {
    try (EventReader stream = frontEnd().open("/streams?topics=orders")) {
      assertThat(json(stream.next("orders")).get("count").asLong()).isZero();
      long begun = System.nanoTime();
      assertThat(stream.next("alive")).isEqualTo("{}");
      assertThat(stream.next("alive")).isEqualTo("{}");
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(8));
    }
  }

  @Test
  @DisplayName(
      "A page that is opened after a crash learns when it happened, and the sales before it")
  void pageOpenedAfterACrash() throws Exception {
    store.place(8);
    var _ = frontEnd();
    poll().until(() -> store.reads() > 0);
    store.kill("order-3");
    store.place(25);
    try (EventReader stream = frontEnd().open("/streams?topics=cluster")) {
      JsonNode samples = json(stream.next("history")).get("samples");
      assertThat(samples.findValuesAsString("orders")).contains("8");
      assertThat(json(stream.next("changes")).toString())
          .contains("order-3 leads the order replicas in term 1")
          .contains("order-3 stopped answering")
          .contains("order-2 leads the order replicas in term 2");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("While no stream is open, only the state of the nodes is read, and rarely")
  void idleStreamsReadNothing() throws Exception {
    try (EventReader stream = frontEnd().open("/streams")) {
      assertThat(json(stream.next("products")).get("all").asBoolean()).isTrue();
    }
    // The server notices the closed connection when it writes the next event.
    poll()
        .until(() -> {
          store.place(1);
          return frontEnd().streams.openStreams() == 0;
        });
    long begun = System.nanoTime();
    int others = store.otherReads();
    int cluster = store.clusterReads();
    poll().until(() -> store.clusterReads() >= cluster + 6);

    // Each feed may finish one read. The other four have three idle intervals between them.
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(450));
    assertThat(store.otherReads()).isLessThanOrEqualTo(others + 3);
  }

  @Test
  @Tag("slow")
  @DisplayName("A client that does not read is cut off, and the others get everything")
  void slowClientIsCutOff() throws Exception {
    // The operating system buffers some megabytes for the client that does not read.
    store.rename("x".repeat(1_000));
    writeLimit = Duration.ofSeconds(3);
    try (Socket slow = new Socket();
        EventReader fast = frontEnd().open("/streams/orders")) {
      slow.setReceiveBufferSize(4 << 10);
      URI url = frontEnd().server.url("");
      slow.connect(new InetSocketAddress(url.getHost(), url.getPort()));
      slow.getOutputStream()
          .write(
              "GET /streams/orders?after=-1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      poll().until(() -> frontEnd().streams.openStreams() == 2);
      AtomicLong number = new AtomicLong();
      await()
          .pollInterval(Duration.ofMillis(50))
          .until(() -> {
            store.place(1_000);
            for (int i = 0; i < 1_000; i++) {
              assertThat(json(fast.next("order")).get("number").asLong())
                  .isEqualTo(number.getAndIncrement());
            }
            return frontEnd().streams.openStreams() < 2;
          });
      store.place(1);
      assertThat(json(fast.next("order")).get("number").asLong()).isEqualTo(number.get());
    }
  }

  private HttpResponse<String> get(String path, String... headers)
      throws IOException, InterruptedException {
    return frontEnd().server.get(path, headers);
  }

  @ParameterizedTest
  @CsvSource({
    "/streams/orders?after=x, Accept, */*, 400, after must be a whole number of at least 0",
    "/streams/orders?after=5, Accept, */*, 400, there is no order 5 yet; the last order is 2",
    "/streams/orders, Last-Event-ID, 1.5, 400, Last-Event-ID must be a whole number of at least 0",
    "/streams/orders?after=1, Last-Event-ID, 9, 400, there is no order 9 yet; the last order is 2",
    "/streams?topics=fish, Accept, text/event-stream, 400, 'topics must be a list of products,"
        + " cluster, orders and verdict'",
    "/streams, Accept, application/json, 406, 'a stream is sent as text/event-stream, which Accept"
        + " excludes'",
    "/streams/orders, Accept, text/html, 406, 'a stream is sent as text/event-stream, which Accept"
        + " excludes'"
  })
  @DisplayName("A wrong request for a stream gets an error that says what is wrong")
  void wrongRequests(String path, String header, String value, int status, String message)
      throws Exception {
    store.place(3);

    HttpResponse<String> response = get(path, header, value);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(Json.mapper().readTree(response.body()).path("error").path("message").asString())
        .isEqualTo(message);
    assertThat(frontEnd().streams.openStreams()).isZero();
  }

  @Test
  @DisplayName("Too many streams get 503, and HEAD opens none")
  void numberOfStreamsIsLimited() throws Exception {
    List<EventReader> open = new ArrayList<>();
    for (int i = 0; i < MAX_STREAMS; i++) {
      open.add(frontEnd().open("/streams/products"));
    }
    HttpResponse<String> refused = get("/streams/products");
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.headers().firstValue("Retry-After")).isPresent();
    assertThat(refused.body()).contains("too many streams are open; this front end allows 4");

    HttpResponse<String> head =
        frontEnd()
            .server
            .send(HttpRequest.newBuilder(frontEnd().server.url("/streams/products")).HEAD());
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    assertThat(head.headers().firstValue("Content-Length")).isEmpty();
    for (EventReader stream : open) {
      stream.close();
    }
  }

  @Test
  @DisplayName("When a front end stops, its streams end with an event that says so")
  void stoppingEndsTheStreams() throws Exception {
    try (EventReader orders = frontEnd().open("/streams/orders");
        EventReader page = frontEnd().open("/streams")) {
      assertThat(json(orders.next("start")).get("after").asLong()).isEqualTo(-1);
      assertThat(json(page.next("products")).get("all").asBoolean()).isTrue();

      frontEnd().streams.close();

      assertThat(json(orders.next("end")).get("code").asString()).isEqualTo("stopping");
      assertThat(orders.next()).isNull();
      assertThat(json(page.next("end")).get("code").asString()).isEqualTo("stopping");
      assertThat(page.next()).isNull();
      assertThat(get("/streams").statusCode()).isEqualTo(503);
    }
  }
}
