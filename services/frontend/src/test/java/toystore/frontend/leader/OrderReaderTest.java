package toystore.frontend.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Encoding.encodedJson;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.frontend.FrontendFixtures;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.node.rpc.CallContext;
import toystore.runtime.call.NodeCaller;
import toystore.settings.StoreConfig;

/** In most of these tests, the replicas know no batches, like those of release 2.0.0. */
class OrderReaderTest {
  private static final String IF_CHEAP = "?if_cheap=true";

  private static final Call<CatalogCalls.Name, Encoded<String>> READ =
      Call.get("/{name}", CatalogCalls.Name.class, encodedJson(), BATCHED);

  private final StoreConfig config = StoreConfig.load(null);

  @Test
  @DisplayName("A crowd of costly reads waits at the front end, and a cheap read passes it")
  void cheapReadPassesCostlyOnes() throws Exception {
    int crowd = 2 + Runtime.getRuntime().availableProcessors();
    AtomicInteger declined = new AtomicInteger();
    Set<String> begun = ConcurrentHashMap.newKeySet();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    NodeCaller caller =
        (url, _, _) -> {
          if (url.contains("/large") && url.endsWith(IF_CHEAP)) {
            declined.incrementAndGet();
            return FrontendFixtures.error(413, "wait", "600000");
          }
          return FrontendFixtures.reply(200, url.getBytes(UTF_8));
        };
    OrderReader reader =
        new OrderReader(withoutBatches(caller), FrontendFixtures::patient, _ -> false, () -> null);
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < crowd; i++) {
          String path = "large" + i;
          var _ =
              clients.submit(
                  () -> reader.readForClient(read(path), _ -> begun.add(path) && ended.join()));
        }
        await().until(() -> declined.get() == crowd && !begun.isEmpty());

        String small = reader.readForClient(read("small"), body -> new String(body.bytes(), UTF_8));

        assertThat(small).contains("/small");
        assertThat(begun).hasSizeLessThanOrEqualTo(crowd / 2);
      } finally {
        ended.complete(true);
      }
    }
    assertThat(begun).hasSize(crowd);
  }

  @Test
  @DisplayName("The replicas that answer take turns, and a silent one is asked only if they fail")
  void silentReplicaIsAskedLast() throws Exception {
    String silent = config.url(config.node("order-2"));
    List<String> asked = new ArrayList<>();
    NodeCaller caller =
        (url, _, _) -> {
          asked.add(url);
          int status = url.endsWith("/new") && !url.startsWith(silent) ? 503 : 200;
          return CompletableFuture.completedFuture(new NodeReply(status, new byte[0], null));
        };
    OrderReader reader =
        new OrderReader(withoutBatches(caller), () -> config, node -> node.id() == 2, () -> null);

    assertThat(List.of(reader.read(read("old")), reader.read(read("old")))).doesNotContainNull();
    assertThat(asked).hasSize(2).doesNotHaveDuplicates().doesNotContain(silent + "/old");
    assertThat(reader.read(read("new")).bytes()).isEmpty();
    assertThat(asked).hasSize(5).endsWith(silent + "/new");
  }

  @Test
  @DisplayName("A costly read asks the replica that has told its cost")
  void costlyReadStaysWithItsReplica() throws Exception {
    List<String> asked = new ArrayList<>();
    NodeCaller caller =
        (url, _, _) -> {
          asked.add(url);
          return url.endsWith(IF_CHEAP)
              ? FrontendFixtures.error(413, "wait", "600000")
              : FrontendFixtures.reply(200, url.getBytes(UTF_8));
        };
    OrderReader reader =
        new OrderReader(withoutBatches(caller), FrontendFixtures::patient, _ -> false, () -> null);

    String answered = reader.readForClient(read("large"), body -> new String(body.bytes(), UTF_8));

    assertThat(asked).containsExactly(answered + IF_CHEAP, answered);
  }

  @Test
  @DisplayName("A replica that falls silent delays one of the costly reads that wait, not each")
  void replicaThatTimedOutIsAskedLast() throws Exception {
    // The order of the threads decides which replica gets the first costly read. That one is
    // silent.
    CompletableFuture<String> silent = new CompletableFuture<>();
    int turns = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    int crowd = 3 * (turns + 2);
    AtomicInteger declined = new AtomicInteger();
    AtomicInteger unanswered = new AtomicInteger();
    CompletableFuture<Boolean> allWait = new CompletableFuture<>();
    NodeCaller caller =
        (url, _, _) -> {
          if (url.endsWith(IF_CHEAP)) {
            if (declined.incrementAndGet() == crowd) {
              allWait.complete(true);
            }
            return FrontendFixtures.error(413, "wait", "600000");
          }
          silent.complete(url);
          if (allWait.join() && url.equals(silent.join())) {
            unanswered.incrementAndGet();
            return new CompletableFuture<>();
          }
          return FrontendFixtures.reply(200, new byte[1]);
        };
    OrderReader reader =
        new OrderReader(withoutBatches(caller), FrontendFixtures::patient, _ -> false, () -> null);
    List<Future<byte[]>> reads = new ArrayList<>();

    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < crowd; i++) {
        reads.add(clients.submit(() -> reader.readForClient(read("large"), Encoded::bytes)));
      }
    }

    assertThat(reads).allSatisfy(read -> assertThat(read.resultNow()).hasSize(1));
    assertThat(unanswered).hasValueBetween(1, turns);
  }

  @Test
  @DisplayName("If the replicas refuse a read until all are upgraded, the error says so")
  void upgradeIsNamed() {
    NodeCaller caller = (_, _, _) -> FrontendFixtures.error(501, "catalog is older", null);
    StoreConfig brief =
        FrontendFixtures.config(Duration.ofMillis(100), config.batch(), config.cache());
    OrderReader reader =
        new OrderReader(withoutBatches(caller), () -> brief, _ -> false, () -> null);

    // After a stall, the deadline can pass before the first attempt.
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> reader.read(read("checkouts")))
                .hasMessage("this request needs all replicas upgraded: catalog is older"));
  }

  @Test
  @DisplayName("A replica that waits for its barrier delays one batch, and is then asked last")
  void laggingReplicaIsAskedLast() throws Exception {
    String lagging = config.url(config.node("order-2"));
    AtomicInteger delayed = new AtomicInteger();
    byte[] answer = MessageFrames.responses(List.of(new NodeReply(200, new byte[1], null)));
    NodeCaller caller =
        (url, _, _) -> {
          if (!url.startsWith(lagging)) {
            return FrontendFixtures.reply(200, answer);
          }
          delayed.incrementAndGet();
          return new CompletableFuture<NodeReply>()
              .completeOnTimeout(
                  new NodeReply(200, answer, null),
                  CallContext.SHORT_WAIT.toMillis(),
                  TimeUnit.MILLISECONDS);
        };
    try (OrderReader reader =
        new OrderReader(caller, FrontendFixtures::patient, _ -> false, () -> null)) {
      for (int i = 0; i < 9; i++) {
        byte[] body = reader.readForClient(read("order"), Encoded::bytes);
        assertThat(body).hasSize(1);
      }
    }

    assertThat(delayed).hasValue(1);
  }

  private static CallRequest<?, Encoded<String>> read(String name) {
    return READ.with(new CatalogCalls.Name(name));
  }

  private static NodeCaller withoutBatches(NodeCaller replicas) {
    return (url, body, timeout) ->
        body == null
            ? replicas.call(url, null, timeout)
            : FrontendFixtures.error(404, "no handler", null);
  }
}
