package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.tests.support.http.EventReader;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** A client listens to all orders while its front end is killed and clients buy. */
@Timeout(300)
@LongSuite.Browsers
class LiveStreamsTest {
  private static final int CLIENTS = 4;
  private static final int ORDERS_BETWEEN = 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long PAUSE_NANOS = 50_000_000;

  /** The numbers that the stream has shown. Only the listening thread adds numbers. */
  private final List<Long> shown = new ArrayList<>();

  private final AtomicLong lastShown = new AtomicLong(-1);
  private final AtomicBoolean stopBuying = new AtomicBoolean();
  private final AtomicBoolean stopListening = new AtomicBoolean();

  @Test
  @DisplayName("A stream shows each order once although the front end is killed")
  void streamSurvivesItsFrontEnd() throws Exception {
    try (TestStore store = TestStore.startWithSettings("frontends: 2\n", "Tux");
        HttpClient http = HttpClient.newHttpClient()) {
      Thread listener = Thread.ofVirtual().start(() -> listen(store, http));
      List<Thread> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(Thread.ofVirtual().start(() -> buy(store)));
      }
      try {
        awaitOrders(ORDERS_BETWEEN);
        store.kill("frontend");
        eventually(() -> checkDegraded(store));
        store.startNode("frontend");
        awaitOrders(lastShown.get() + ORDERS_BETWEEN);
        eventually(() -> checkCluster(store));
        eventually(() -> checkOrigin(store));
      } finally {
        stopBuying.set(true);
      }
      for (Thread client : clients) {
        client.join();
      }
      awaitOrders(store.buyAt(2, "Tux", 1));
      stopListening.set(true);
      listener.interrupt();
      listener.join();
      for (int i = 0; i < shown.size(); i++) {
        assertThat(shown.get(i)).isEqualTo(i);
      }
    }
  }

  /** On a busy machine, an election or a slow answer can fail a check for some seconds. */
  private static void eventually(ThrowingRunnable check) {
    await().atMost(TIMEOUT).untilAsserted(check);
  }

  private static void checkDegraded(TestStore store) {
    JsonNode status = store.status();
    assertThat(status.get("health").asString()).isEqualTo("degraded");
    assertThat(status.at("/cluster/groups/0/leader").asString()).isEqualTo(TestStore.LEADER);
  }

  private static void checkCluster(TestStore store) {
    JsonNode cluster = store.get(store.frontEnd() + "/cluster").json().get("data");
    assertThat(cluster.get("health").asString()).isEqualTo("healthy");
    cluster
        .get("nodes")
        .forEach(node -> assertThat(node.get("state").asString()).isEqualTo("ready"));
  }

  /** Only the leader may answer, because front ends then send their purchases to this node. */
  private void checkOrigin(TestStore store) {
    String origin = store.frontEnd() + "/orders/" + lastShown.get() + "/origin";
    assertThat(store.get(origin).json().at("/data/leader").asString()).isEqualTo(TestStore.LEADER);
    assertThat(store.get(store.orderReplica(1) + "/origins/0").status()).isEqualTo(421);
  }

  private void awaitOrders(long number) {
    await().atMost(TIMEOUT).until(() -> lastShown.get() >= number);
  }

  /** Buys at another front end than the one that is killed. */
  private void buy(TestStore store) {
    while (!stopBuying.get()) {
      assertThat(store.buyAt(2, "Tux", 1)).isNotNegative();
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Does what a browser does: after the end of the stream, it resumes after the last event. */
  private void listen(TestStore store, HttpClient http) {
    while (!stopListening.get()) {
      try (EventReader stream =
          new EventReader(
              http,
              store.frontEnd() + "/streams/orders",
              "Last-Event-ID",
              String.valueOf(lastShown.get()))) {
        for (EventReader.Event event = stream.next(); event != null; event = stream.next()) {
          if (event.name().equals("order")) {
            shown.add(Json.mapper().readTree(event.data()).get("number").asLong());
            lastShown.set(shown.getLast());
          }
        }
      } catch (IOException e) {
        LockSupport.parkNanos(PAUSE_NANOS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }
}
