package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.TestStore;

/**
 * Requests to a store, and its answers. They are recorded, so that a model with a planted fault can
 * be compared with the same answers without a store.
 */
final class ShopConversation {
  private record Exchange(String request, JsonNode answer) {}

  private final @Nullable TestStore store;
  private final List<Exchange> exchanges;
  private int next;

  ShopConversation(TestStore store) {
    this(store, new ArrayList<>());
  }

  private ShopConversation(@Nullable TestStore store, List<Exchange> exchanges) {
    this.store = store;
    this.exchanges = exchanges;
  }

  ShopConversation replay() {
    return new ShopConversation(null, exchanges);
  }

  /** Returns the {@code data} or the {@code error} of the answer. */
  JsonNode get(int frontEnd, String path) {
    return exchange(frontEnd, path, "GET " + path, HttpRequest.Builder::GET);
  }

  JsonNode post(int frontEnd, String path, String body, String key) {
    return exchange(
        frontEnd,
        path,
        "POST " + path + " " + body,
        request ->
            request
                .headers("Content-Type", "application/json", "Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private JsonNode exchange(
      int frontEnd, String path, String text, UnaryOperator<HttpRequest.Builder> method) {
    TestStore live = store;
    if (live != null) {
      var request =
          method.apply(HttpRequest.newBuilder(URI.create(live.frontEnd(frontEnd) + path)));
      // Status 503 asks every client to repeat its request.
      JsonNode body = patiently().until(() -> live.send(request), a -> a.status() != 503).json();
      exchanges.add(new Exchange(text, body.has("error") ? body.get("error") : body.get("data")));
    }
    assertThat(next).as("the recorded answers").isLessThan(exchanges.size());
    assertThat(text).isEqualTo(exchanges.get(next).request);
    return exchanges.get(next++).answer;
  }

  /**
   * Repeats requests that change nothing until their assertions hold, and records only the last
   * attempt.
   */
  void eventually(Runnable reads) {
    if (store == null) {
      reads.run();
      return;
    }
    int start = next;
    patiently()
        .untilAsserted(() -> {
          exchanges.subList(start, exchanges.size()).clear();
          next = start;
          reads.run();
        });
  }

  private static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(25))
        .atMost(Duration.ofSeconds(Long.getLong("sales.patience", 60)));
  }

  /** The last changes with their answers, for the message of a failure. */
  String lastWrites() {
    List<String> writes =
        exchanges.stream()
            .filter(each -> each.request.startsWith("POST"))
            .map(each -> each.request + "\n    " + each.answer)
            .toList();
    return String.join("\n", writes.subList(Math.max(0, writes.size() - 12), writes.size()));
  }
}
