package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.http.ApiPaths;

/**
 * A shop that sells through the public API. Its texts are JSON with single quotes. Closing it ends
 * its checkouts, and retires what it has added, so that other tests can use the same store.
 */
public final class BoxOffice implements AutoCloseable {

  private final TestStore store;
  private final Deque<String> added = new ArrayDeque<>();
  private final List<String> checkouts = new ArrayList<>();

  public BoxOffice(TestStore store) {
    this.store = store;
  }

  /** The data of a response, which must have status 200. */
  public static JsonNode data(TestStore.Answer answer) {
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
    return answer.json().get("data");
  }

  /** The error of a response, which must have status 409 and this reason. */
  public static JsonNode refused(TestStore.Answer answer, String reason) {
    assertThat(answer.status()).as("%s", answer).isEqualTo(409);
    assertThat(answer.json().at("/error/reason").asString()).as("%s", answer).isEqualTo(reason);
    return answer.json().get("error");
  }

  /** Some fields of an object, separated by spaces. An absent field is a hyphen. */
  public static String fields(JsonNode object, String names) {
    return Stream.of(names.split(" ", -1))
        .map(name -> object.at("/" + name))
        .map(value ->
            value.isContainer() || value.isNull()
                ? value.toString().replace('"', '\'')
                : value.isMissingNode() ? "-" : value.asString())
        .collect(Collectors.joining(" "));
  }

  public TestStore.Answer get(String path) {
    return store.get(store.frontEnd() + path);
  }

  public TestStore.Answer post(String path, String body, String... headers) {
    return store.post(path, body.replace('\'', '"'), headers);
  }

  public String show(String path, String names) {
    return fields(data(get(path)), names);
  }

  private static ConditionFactory patiently() {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(90))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(25));
  }

  public void await(String path, String names, String expected) {
    patiently().untilAsserted(() -> assertThat(show(path, names)).as(path).isEqualTo(expected));
  }

  /**
   * Sends one request, and repeats it after status 503, which a new store answers until it has its
   * feature level. Each change is an action, a name, and perhaps further fields.
   */
  public TestStore.Answer tryChange(String... changes) {
    List<String> objects = new ArrayList<>();
    List<String> adding = new ArrayList<>();
    for (String change : changes) {
      String[] parts = change.split(" ", 3);
      objects.add(
          "{'action':'%s','name':'%s'%s}"
              .formatted(parts[0], parts[1], parts.length > 2 ? "," + parts[2] : ""));
      if (parts[0].startsWith("add")) {
        adding.add(parts[1]);
      }
    }
    String body = "{'user':'ada','changes':" + objects + "}";
    String key = UUID.randomUUID().toString();
    TestStore.Answer answer =
        patiently()
            .pollInSameThread()
            .until(
                () -> post("/product-changes", body, "Idempotency-Key", key),
                a -> a.status() != 503);
    if (answer.status() == 200) {
      adding.forEach(added::push);
    }
    return answer;
  }

  public void change(String... changes) {
    data(tryChange(changes));
  }

  /** The change that adds a product with the price 10, which uses pools such as "Hall 4". */
  public static String product(String name, int quantity, String pools) {
    return "add %s 'price':10,'quantity':%d,'uses':%s".formatted(name, quantity, lines(pools));
  }

  /** The list for a text such as "Adult 2, Family 1". */
  public static String lines(String text) {
    return Stream.of(text.split(", ", -1))
        .map(line -> "{'name':'" + line.replace(" ", "','quantity':") + "}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  public TestStore.Answer tryCheckout(String basket, String fields, String... headers) {
    TestStore.Answer answer =
        post(
            "/checkouts",
            "{'lines':" + lines(basket) + (fields.isEmpty() ? "" : ",") + fields + "}",
            headers);
    if (answer.status() == 200) {
      checkouts.add(ApiPaths.checkout(data(answer).get("id").asString()));
    }
    return answer;
  }

  /** Returns the path of a new checkout, which must have this state. */
  public String checkout(String basket, String fields, String state) {
    assertThat(fields(data(tryCheckout(basket, fields)), "state")).as(basket).isEqualTo(state);
    return checkouts.getLast();
  }

  /** Returns the path of a checkout that has to wait. */
  public String enter(String basket, String customer) {
    return checkout(basket, waits(customer), "waiting");
  }

  public static String waits(String customer) {
    return "'wait':true,'customer':'" + customer + "'";
  }

  public void release(String checkout) {
    data(post(checkout + "/release", "{}"));
  }

  public TestStore.Answer payLate(String checkout) {
    return post(checkout + "/confirm", "{'if_expired':'retry'}");
  }

  public TestStore.Answer order(String name, int quantity, @Nullable String customer) {
    String more = customer == null ? "" : ",'customer':'" + customer + "'";
    return post("/orders", "{'name':'%s','quantity':%d%s}".formatted(name, quantity, more));
  }

  /** The place at the end of the feed. */
  public String endOfFeed() {
    return get("/events?after=now").header("Link").replaceAll(".*after=|>.*", "");
  }

  @Override
  public void close() {
    // Some have ended already, or are retired.
    checkouts.reversed().forEach(checkout -> post(checkout + "/release", "{}"));
    List<String> products =
        added.stream().filter(name -> store.product(name).status() == 200).toList();
    Stream.concat(products.stream(), added.stream().filter(name -> !products.contains(name)))
        .forEach(name -> tryChange("retire " + name));
  }
}
