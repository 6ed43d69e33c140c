package toystore.frontend.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.leader.ListFilter;
import toystore.frontend.leader.ListingPage;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.message.ProductReadRequest;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.protocol.api.Price;
import toystore.runtime.call.NodeCaller;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

class CatalogReaderTest {
  private final List<List<String>> batches = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> mayAnswer = new CompletableFuture<>();

  private static ProductReadRequest.Answer found(String name) {
    ShortProduct product = new ShortProduct(name, new Price(1_599), 100);
    return new ProductReadRequest.Answer(new ShortProduct.Versioned(product, 1), true, null);
  }

  private CompletableFuture<NodeReply> catalog(
      String url, byte @Nullable [] body, Duration timeout) {
    try {
      List<String> names =
          MessageCodec.fromCbor(Objects.requireNonNull(body), ProductReadRequest.class).names();
      batches.add(names);
      var answers =
          new ProductReadRequest.Answers(names.stream().map(CatalogReaderTest::found).toList());
      return mayAnswer.thenApply(_ -> new NodeReply(200, MessageCodec.toCbor(answers), null));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Test
  @DisplayName("A short page passes the long pages that wait for the catalog")
  void shortPagePassesLongOnes() throws Exception {
    StoreConfig config = FrontendFixtures.patient();
    NodeReply page = new NodeReply(200, "{\"data\":[{\"name\":\"Tux\"}]}".getBytes(UTF_8), null);
    NodeCaller caller =
        (url, _, _) ->
            url.contains("limit=900")
                ? mayAnswer.thenApply(_ -> page)
                : CompletableFuture.completedFuture(page);
    LeaderClient leader =
        new LeaderClient(caller, config, config.nodes(Role.CATALOG), LeaderObserver.NONE);
    try (CatalogReader reader = new CatalogReader(leader, config, new SimpleMeterRegistry())) {
      for (int i = 0; i < 4; i++) {
        Thread client =
            Thread.ofVirtual()
                .start(
                    new FutureTask<>(() ->
                        reader.pages().page(CatalogCalls.PRODUCTS, null, 900, ListFilter.NONE)));
        await()
            .pollInterval(Duration.ofMillis(10))
            .until(() -> client.getState() == Thread.State.WAITING);
      }

      assertThat(reader.pages().page(CatalogCalls.PRODUCTS, null, 10, ListFilter.NONE))
          .returns(1, ListingPage::count)
          .returns("Tux", ListingPage::last);
    } finally {
      mayAnswer.complete(true);
    }
  }

  @Test
  @DisplayName("A batch contains each name once, and each query gets the answer for its name")
  void queriesForOneNameShareAnAnswer() {
    StoreConfig config = StoreConfig.load(null);
    LeaderClient leader =
        new LeaderClient(this::catalog, config, config.nodes(Role.CATALOG), LeaderObserver.NONE);
    List<String> names = IntStream.range(0, 50).mapToObj(i -> "toy " + i * i % 7).toList();
    try (CatalogReader reader = new CatalogReader(leader, config, new SimpleMeterRegistry())) {
      var answers = names.stream().map(reader::read).toList();
      mayAnswer.complete(true);

      for (int i = 0; i < names.size(); i++) {
        assertThat(answers.get(i))
            .succeedsWithin(Duration.ofSeconds(20))
            .isEqualTo(found(names.get(i)));
      }
      assertThat(batches).allSatisfy(batch -> assertThat(batch).doesNotHaveDuplicates());
    }
  }
}
