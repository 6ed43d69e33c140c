package toystore.tests.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Credentials;
import toystore.internal.codec.Json;
import toystore.internal.id.OrderProof;
import toystore.tests.system.TestStore;

/**
 * Sends requests to a store with certificates. It writes down the answers of a release, and holds
 * today's answers to them.
 */
final class Transcript implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String FEED = "/events?limit=1000";

  /** The fields that differ between two equal answers, lag, or are only for people. */
  private static final Pattern FLEETING =
      Pattern.compile(
          "^\\$\\.(error\\.(request_id|message)|data(\\[\\d+])?\\.(expires_in|waiting|ahead)) ");

  private static final Pattern VERSION = Pattern.compile("(.*\\.(?:own_)?)version = (\\d+)");

  /** A request that can be repeated. With a body, it has the method POST. */
  record Request(String secret, String path, @Nullable String key, @Nullable String body) {
    static Request get(String secret, String path) {
      return new Request(secret, path, null, null);
    }

    /** In the body, ' stands for a double quote. */
    static Request post(String secret, String path, @Nullable String key, String body) {
      return new Request(secret, path, key, body.replace('\'', '"'));
    }
  }

  /** One line of a transcript's file. */
  record Exchange(Request request, Set<String> answer) {}

  private final String frontEnd;
  private final ApiHttpClient http;

  Transcript(TestStore store, Path certificates) throws IOException {
    this.frontEnd = store.frontEnd().replace("http:", "https:");
    this.http = new ApiHttpClient(new Credentials(certificates.resolve("ca.pem"), null));
  }

  /**
   * Repeats a request, as a client must, until its outcome is known. A new write gets its proof if
   * a restored store asks for it, but a stored one must repeat without. So does a list of tickets
   * that comes without its codes.
   */
  TestStore.Answer send(Request request) {
    TestStore.Answer answer = send(request, null);
    if (answer.status() == OrderProof.MISSING) {
      answer = sendProven(request, answer.json().at("/error/requested").asString());
      assertThat(answer.header("Idempotent-Replayed")).as("%s", request).isNotEqualTo("true");
    } else if (request.path().matches("/orders/\\d+/tickets")
        && answer.status() == 200
        && !answer.json().at("/data/0").has("code")) {
      answer = sendProven(request, answer.json().at("/data/0/order_number").asString());
    }
    return answer;
  }

  private TestStore.Answer sendProven(Request request, String order) {
    JsonNode account = data(Request.get(request.secret(), "/orders/" + order + "/payouts"));
    return send(request, account.get("proof").asString());
  }

  private TestStore.Answer send(Request request, @Nullable String proof) {
    HttpRequest.Builder message =
        HttpRequest.newBuilder(URI.create(frontEnd + request.path()))
            .header("Authorization", "Bearer " + request.secret());
    if (request.key() != null) {
      message.header("Idempotency-Key", request.key());
    }
    if (proof != null) {
      message.header("Order-Proof", proof);
    }
    if (request.body() != null) {
      message.header("Content-Type", "application/json");
      message.POST(HttpRequest.BodyPublishers.ofString(request.body()));
    }
    ApiHttpClient.Response response =
        await("an answer to " + request)
            .pollDelay(Duration.ZERO)
            .pollInSameThread()
            .until(() -> http.send(message, TIMEOUT), answer -> answer.status() != 503);
    return new TestStore.Answer(
        response.status(), new String(response.body(), UTF_8), response.headers().map());
  }

  /** The field {@code data} of an answer that must have status 200. */
  JsonNode data(Request request) {
    TestStore.Answer answer = send(request);
    assertThat(answer.status()).as("%s: %s", request, answer.body()).isEqualTo(200);
    return answer.json().required("data");
  }

  private Set<String> facts(Request request) {
    TestStore.Answer answer = send(request);
    Set<String> facts = new TreeSet<>();
    facts.add("status = " + answer.status());
    facts.add("replayed = " + answer.header("Idempotent-Replayed"));
    if (answer.json().path("data").isArray()) {
      facts.add("items = " + answer.json().get("data").size());
    }
    JsonFacts.values("$", answer.json(), facts);
    facts.removeIf(FLEETING.asPredicate());
    return facts;
  }

  /** Sends the requests, and writes them with the facts of their answers, except the omitted. */
  void write(Path file, List<Request> requests, Pattern omitted) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Request request : requests) {
      Set<String> facts = facts(request);
      facts.removeIf(omitted.asPredicate());
      lines.add(new String(Json.toJson(new Exchange(request, facts)), UTF_8));
    }
    Files.write(file, lines);
  }

  /** Sends the requests of a file and returns them. Fails if an answer lacks a recorded fact. */
  List<Request> assertSameAnswers(Path file) throws IOException {
    List<Request> requests = new ArrayList<>();
    for (Exchange released : recorded(file)) {
      Request request = released.request();
      if (request.path().equals("/refund-options")) {
        // The recordings have this removed route, whose answer was a setting and no stored data.
        continue;
      }
      Set<String> today = comparable(request, facts(request));
      assertThat(comparable(request, released.answer()))
          .as("%s: %s", request, today)
          .filteredOn(fact -> !today.contains(fact) && !hasGrown(request, fact, today))
          .isEmpty();
      requests.add(request);
    }
    return requests;
  }

  /** Some releases had several views of the feed, and recorded the one with all events last. */
  private static List<Exchange> recorded(Path file) throws IOException {
    List<Exchange> exchanges = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      Exchange next = Json.mapper().readValue(line, Exchange.class);
      if (next.request().path().startsWith(FEED)) {
        exchanges.removeIf(earlier -> earlier.request().path().startsWith(FEED));
      }
      exchanges.add(next);
    }
    return exchanges;
  }

  /** A repeated change lists its products in any order, so their names replace their places. */
  private static Set<String> comparable(Request request, Set<String> facts) {
    if (!request.path().equals("/product-changes") || request.body() == null) {
      return facts;
    }
    Set<String> named = new TreeSet<>(facts);
    for (String fact : facts) {
      String[] placeAndName = fact.split("\\.name = ", 2);
      if (placeAndName.length == 2) {
        named =
            named.stream()
                .map(other -> other.replace(placeAndName[0], placeAndName[1]))
                .collect(Collectors.toCollection(TreeSet::new));
      }
    }
    return named;
  }

  /** The present version of a product only grows, also with the hold of a refused purchase. */
  private static boolean hasGrown(Request request, String released, Set<String> today) {
    Matcher version = VERSION.matcher(released);
    boolean isHistory = request.path().startsWith("/product-changes") && request.body() == null;
    return version.matches()
        && !isHistory
        && today.stream()
            .map(VERSION::matcher)
            .anyMatch(now ->
                now.matches()
                    && now.group(1).equals(version.group(1))
                    && Long.parseLong(now.group(2)) > Long.parseLong(version.group(2)));
  }

  @Override
  public void close() {
    http.close();
  }
}
