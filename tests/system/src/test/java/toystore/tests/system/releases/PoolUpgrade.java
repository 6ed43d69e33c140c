package toystore.tests.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import toystore.client.ApiHttpClient;
import toystore.client.StoreAccess;
import toystore.protocol.codec.Json;

/**
 * What clients see of pools, sale times and queues during a rolling upgrade. The store has
 * certificates, and sells Tux. In bodies, ' stands for a double quote.
 */
public final class PoolUpgrade implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String FAR = "2999-01-01T00:00:00Z";

  private final Path authority;
  private final String secret;
  private final ApiHttpClient http;
  private final FrontEnd upgraded;
  private final FrontEnd old;
  private int orders;
  private int queues;

  /**
   * @param secret of a token with the role {@code operate}
   * @param upgraded the address of the front end that is upgraded first
   * @param old the address of the one that is upgraded after all replicas
   */
  public PoolUpgrade(Path authority, String secret, String upgraded, String old)
      throws IOException {

    this.authority = authority;
    this.secret = secret;
    this.http = new ApiHttpClient(new StoreAccess(authority, secret));
    this.upgraded = new FrontEnd(upgraded);
    this.old = new FrontEnd(old);
  }

  /** The number of orders that the checks have placed. */
  int orders() {
    return orders;
  }

  /** The checks of tickets at the same front ends. */
  TicketUpgrade tickets() {
    return new TicketUpgrade(upgraded, old);
  }

  /** The checks of exchanges and call-offs at the same front ends. */
  SeasonUpgrade season() throws IOException {
    return new SeasonUpgrade(upgraded, old);
  }

  /** One request, which keeps its key when it is repeated. */
  record Call(String path, @Nullable String body, String key) {
    Call(String path, @Nullable String body) {
      this(path, body, UUID.randomUUID().toString());
    }
  }

  static Call get(String path) {
    return new Call(path, null);
  }

  static Call change(String... changes) {
    return new Call("/product-changes", "{'changes':[" + String.join(",", changes) + "]}");
  }

  static Call buy(String name, int quantity, @Nullable String customer) {
    return new Call(
        "/orders",
        "{'name':'%s','quantity':%d%s}"
            .formatted(name, quantity, customer == null ? "" : ",'customer':'" + customer + "'"));
  }

  static Call checkout(String name, int quantity, String fields) {
    return new Call(
        "/checkouts",
        "{'lines':[{'name':'%s','quantity':%d}]%s}".formatted(name, quantity, fields));
  }

  private static Call enter(String customer) {
    return checkout("Seat", 1, ",'wait':true,'customer':'" + customer + "'");
  }

  private static Call end(JsonNode checkout, String how) {
    return new Call(path(checkout) + "/" + how, "{}");
  }

  private static String path(JsonNode checkout) {
    return "/checkouts/" + checkout.required("id").asText();
  }

  final class FrontEnd {
    private final String address;

    FrontEnd(String address) {
      this.address = address;
    }

    ApiHttpClient.Response send(Call call) throws IOException, InterruptedException {
      String body = call.body();
      return body == null
          ? http.get(address + call.path(), TIMEOUT)
          : http.post(
              address + call.path(), body.replace('\'', '"').getBytes(UTF_8), call.key(), TIMEOUT);
    }

    /** Repeats a request while it gets 503, and returns the body of an answer with this status. */
    JsonNode expect(int status, Call call) throws IOException {
      ApiHttpClient.Response response =
          poll(call).until(() -> send(call), answer -> answer.status() != 503);
      JsonNode body = Json.tree(response.body());
      assertThat(response.status()).as("%s: %s", call, body).isEqualTo(status);
      return body;
    }

    JsonNode data(Call call) throws IOException {
      return expect(200, call).required("data");
    }

    String refusal(Call call) throws IOException {
      return expect(409, call).at("/error/message").asText();
    }

    /** Every way to read a product must show this quantity at once. */
    void assertLeft(String name, int quantity) throws IOException {
      for (String view : List.of("", "?view=full")) {
        assertThat(data(get("/products/" + name + view)).get("quantity").asInt())
            .as("%s%s", name, view)
            .isEqualTo(quantity);
        assertThat(data(get("/products" + view)))
            .filteredOn(product -> product.get("name").asText().equals(name))
            .map(product -> product.get("quantity").asInt())
            .as("%s in the list%s", name, view)
            .containsExactly(quantity);
      }
    }
  }

  private static ConditionFactory poll(Call call) {
    return await(call.toString()).pollDelay(Duration.ZERO).pollInSameThread();
  }

  /** The number of pools after all checks: the hall, the box, and one for each queue. */
  int pools() {
    return 2 + queues;
  }

  /** Runs while some replicas are old. */
  void assertMixedReplicasWork() throws IOException {
    String pool = "Gig " + ++queues;
    old.data(
        change(
            "{'action':'add-pool','name':'%s','quantity':1,'queue':true,'opens_at':'%s'}"
                .formatted(pool, FAR),
            "{'action':'add','name':'%1$s seat','price':5,'quantity':9,'uses':[{'name':'%1$s','quantity':1}]}"
                .formatted(pool)));
    JsonNode early = old.data(checkout(pool + " seat", 1, ",'wait':true,'customer':'early'"));
    upgraded.data(change("{'action':'set','name':'%s','opens_at':'none'}".formatted(pool)));
    JsonNode late = upgraded.data(checkout(pool + " seat", 1, ",'wait':true,'customer':'after'"));
    assertThat(late.get("state").asText()).isEqualTo("waiting");
    awaitState(early, "reserved");
    old.data(end(early, "release"));
    awaitState(late, "reserved");
  }

  /**
   * Once all replicas are upgraded, the old front end shows and sells only what the rules allow.
   */
  void assertOldFrontEndObeys() throws IOException {
    old.data(change("{'action':'add','name':'Adult','price':10,'quantity':100,'restock':'never'}"));
    // This puts the product into the cache before it has a pool.
    old.assertLeft("Adult", 100);
    upgraded.data(
        change(
            "{'action':'add-pool','name':'Hall','quantity':10}",
            "{'action':'set','name':'Adult','uses':[{'name':'Hall','quantity':1}]}",
            "{'action':'add','name':'Family','price':30,'quantity':100,'uses':[{'name':'Hall','quantity':4}]}",
            "{'action':'add','name':'Later','price':1,'quantity':9,'opens_at':'" + FAR + "'}",
            "{'action':'add','name':'Over','price':1,'quantity':9,'closes_at':'2001-01-01T00:00:00Z'}",
            "{'action':'add-pool','name':'Box','quantity':1,'queue':true,'opens_at':'" + FAR + "'}",
            "{'action':'add','name':'Seat','price':5,'quantity':9,'uses':[{'name':'Box','quantity':1}]}"));
    assertPoolBinds();
    assertTimesBind();
    assertQueueBinds();
    orders += 5;
    assertThat(old.data(get("/product-changes")))
        .map(change -> change.get("name").asText())
        .contains("Adult")
        .doesNotContain("Hall", "Box");
    assertThat(old.data(get("/product-changes?view=full")).findValuesAsText("action"))
        .contains("add-pool");
  }

  private void assertPoolBinds() throws IOException {
    old.assertLeft("Adult", 10);
    assertThat(old.data(get("/products")).findValuesAsText("name")).doesNotContain("Hall");
    old.expect(404, get("/products/Hall"));
    old.expect(404, buy("Hall", 1, null));
    upgraded.data(buy("Family", 1, null));
    old.assertLeft("Adult", 6);

    Call purchase = buy("Adult", 1, null);
    JsonNode order = old.data(purchase);
    assertThat(old.data(purchase)).isEqualTo(order);
    old.data(buy("Adult", 1, "ann"));
    JsonNode paid = old.data(checkout("Adult", 1, ""));
    JsonNode released = old.data(checkout("Adult", 3, ""));
    old.assertLeft("Family", 0);
    for (Call call :
        List.of(buy("Adult", 1, null), buy("Adult", 1, "ann"), checkout("Adult", 1, ""))) {
      assertThat(old.refusal(call)).startsWith("not enough stock: 0 of");
    }
    assertThat(old.data(end(paid, "confirm")).get("state").asText()).isEqualTo("confirmed");
    assertThat(old.data(end(released, "release")).get("state").asText()).isEqualTo("released");
    old.data(
        new Call(
            "/orders/" + order.get("order_number") + "/cancellations",
            "{'quantity':1,'restock':true}"));
    old.assertLeft("Family", 1);
    old.data(get("/orders/" + order.get("order_number") + "/origin"));

    old.data(
        change(
            "{'action':'restock','name':'Hall','quantity':4}",
            "{'action':'price','name':'Adult','price':11}"));
    old.assertLeft("Adult", 8);
    old.refusal(change("{'action':'retire','name':'Hall'}"));
    upgraded.data(change("{'action':'set','name':'Hall','limit':3}"));
    old.expect(400, buy("Adult", 1, null));
    assertThat(old.refusal(buy("Adult", 3, "ann"))).contains("limit", "Hall");
  }

  private void assertTimesBind() throws IOException {
    for (String name : List.of("Later", "Over")) {
      String why = name.equals("Later") ? "opens at " + FAR : "has closed";
      old.refusal(buy(name, 1, null));
      assertThat(old.refusal(buy(name, 1, "ann"))).contains(why);
      assertThat(old.refusal(checkout(name, 1, ""))).contains(why);
      old.assertLeft(name, 9);
    }

    JsonNode late = old.data(checkout("Adult", 1, ",'customer':'late','expires_in':1"));
    upgraded.data(change("{'action':'set','name':'Adult','closes_at':'2001-01-01T00:00:00Z'}"));
    awaitState(late, "expired");
    JsonNode refused = old.expect(409, new Call(path(late) + "/confirm", "{'if_expired':'retry'}"));
    assertThat(refused.at("/error/reason").asText()).isEqualTo("expired");
    upgraded.data(change("{'action':'set','name':'Adult','closes_at':'none'}"));
  }

  private void assertQueueBinds() throws IOException {
    JsonNode drawn = upgraded.data(enter("drawn"));
    JsonNode leaving = upgraded.data(enter("leaving"));

    assertThat(old.refusal(end(drawn, "confirm"))).contains("still waits");
    assertThat(old.data(end(leaving, "release")).get("state").asText()).isEqualTo("released");
    upgraded.data(change("{'action':'set','name':'Box','opens_at':'none'}"));
    awaitState(drawn, "reserved");

    JsonNode next = upgraded.data(enter("next"));
    old.refusal(buy("Seat", 1, null));
    assertThat(old.refusal(buy("Seat", 1, "ann"))).contains("others wait");
    assertThat(old.refusal(checkout("Seat", 1, ""))).contains("others wait");
    assertThat(old.data(end(drawn, "confirm")).get("state").asText()).isEqualTo("confirmed");
    old.data(change("{'action':'restock','name':'Box','quantity':1}"));
    old.refusal(buy("Seat", 1, null));
    awaitState(next, "reserved");
    assertThat(upgraded.data(enter("last")).get("state").asText()).isEqualTo("waiting");
  }

  private void awaitState(JsonNode checkout, String state) {
    Call read = get(path(checkout));
    poll(read).until(() -> old.data(read).get("state").asText(), state::equals);
  }

  /**
   * Runs programs with the jars of the release, after {@link #assertOldFrontEndObeys} and {@link
   * TicketUpgrade#assertOldFrontEndCopes}.
   */
  void assertReleasedClientWorks() throws Exception {
    List<URL> path = new ArrayList<>();
    try (Stream<Path> jars =
        Files.list(PreviousRelease.LAST.home().resolve("toyctl/target/dist/lib"))) {
      for (Path jar : jars.toList()) {
        path.add(jar.toUri().toURL());
      }
    }
    for (Class<?> type : List.of(ReleasedShop.class, Assertions.class)) {
      path.add(type.getProtectionDomain().getCodeSource().getLocation());
    }
    try (var loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (Class<?> program : List.of(ReleasedShop.class, ReleasedBookkeeper.class)) {
        loader
            .loadClass(program.getName())
            .getMethod("run", String.class, Path.class, String.class)
            .invoke(null, upgraded.address, authority, secret);
      }
    }
    orders += 3;
  }

  @Override
  public void close() {
    http.close();
  }
}
